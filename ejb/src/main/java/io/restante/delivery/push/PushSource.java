package io.restante.delivery.push;

import io.restante.access.Caller;
import io.restante.engine.notification.WaitingClient;
import io.restante.engine.resource.ResourceId;
import io.restante.queue.DeliverySettlement;
import io.restante.queue.ReceiveRequest;
import io.restante.queue.Settlement;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;

/** A queue or a group, as a push uses it. Receives and settlements are those of any consumer. */
interface PushSource {
  /** Requires the grants to read or change the push. */
  void requireManager(Caller caller);

  /** Returns true if {@link #requireManager} would succeed. Audits nothing. */
  boolean mayManage(Caller caller);

  /** Requires the grants to get complete messages. */
  void requireConsumer(Caller caller);

  /**
   * Returns true if {@link #requireConsumer} would succeed. Audits nothing, because the check
   * repeats without any request of the principal.
   */
  boolean mayConsume(Caller caller);

  /** Returns the present id, without a lock. */
  ResourceId find();

  /** Locks the counters in the caller's transaction. */
  ResourceId lock();

  CompletionStage<List<PushedMessage>> receive(
      Caller caller, ReceiveRequest request, Duration wait, WaitingClient client);

  /** Settles a delivery. It is no failure if the lease has ended. */
  CompletionStage<?> settle(Caller caller, Settlement how, DeliverySettlement delivery);

  /** Ends a delivery without an attempt. The message can be leased again after its delay. */
  CompletionStage<?> postpone(Caller caller, DeliverySettlement delivery);
}
