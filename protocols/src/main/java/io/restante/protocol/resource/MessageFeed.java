package io.restante.protocol.resource;

import io.restante.access.Caller;
import io.restante.access.Capability;
import io.restante.engine.body.LargeMessageMemory;
import io.restante.engine.notification.WaitingClient;
import io.restante.engine.pipeline.RequestDecision;
import io.restante.identifier.Address;
import io.restante.queue.DeliverySettlement;
import io.restante.queue.Settlement;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * Fetches and settles the messages of one consumer, for any kind of source. The consumer asks for
 * one page at a time.
 */
public interface MessageFeed {
  /** The most bytes of a page. A larger message comes alone. */
  int PAGE_BYTES = LargeMessageMemory.THRESHOLD_BYTES;

  /** The reason for a message that the receiver cannot take, but has not rejected. */
  String UNDELIVERABLE = "UNDELIVERABLE";

  /**
   * The next messages that a link wants.
   *
   * @param timeout how long to wait if there are none
   */
  record Demand(int messages, Duration timeout, WaitingClient client) {}

  Address address();

  /** Returns the capability that the receiver needs. */
  Capability capability();

  /** Returns the next messages. The list may be empty. */
  CompletionStage<List<OutboundDelivery>> next(Caller caller, Demand demand);

  /** Settles up to 100 deliveries. Each has its own result. */
  CompletionStage<List<? extends RequestDecision<?>>> settle(
      Caller caller, Settlement how, List<DeliverySettlement> deliveries);

  /** Ends a lease without an attempt. The message comes again after the delay of the delivery. */
  default CompletionStage<Void> postpone(Caller caller, DeliverySettlement delivery) {
    throw new UnsupportedOperationException("The source has no leases.");
  }

  /** Returns the length of leases, or nothing if the source has none. */
  default Optional<Duration> lease() {
    return Optional.empty();
  }

  /** Reads the settings of the resource again, because it has refused the length of a lease. */
  default void readSettings() {}

  /** Lets a message that was not transferred come again. Leases are released instead. */
  default void rewind(OutboundDelivery message) {}

  /** Lets an event come again after a rollback. Leases are nacked or released instead. */
  default void repeat(long position, int attempt) {}

  /** Lets no command linger for a fuller batch, because the consumer waits for each answer. */
  default void neverLinger() {}
}
