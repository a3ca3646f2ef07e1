package io.restante.adapter;

import io.restante.engine.body.AmqpMessage;
import io.restante.identifier.Address;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Creates the spans of deliveries, and adds the trace context to sent messages. Does nothing unless
 * the server has its OpenTelemetry subsystem.
 */
interface DeliveryTraces {

  DeliveryTraces NONE = new DeliveryTraces() {};

  /** The room that {@code traceparent} and {@code tracestate} need in a message. */
  int MAX_CONTEXT_BYTES = 1_024;

  /** Runs a delivery in the trace of its message. The result is its failure. */
  default <T> Optional<T> process(Address source, byte[] message, Supplier<Optional<T>> delivery) {
    return delivery.get();
  }

  /** Returns a message with the trace of this thread, unless it has its own. */
  default AmqpMessage continuedBy(AmqpMessage message) {
    return message;
  }
}
