package io.restante.queue.message;

import io.restante.access.Caller;
import io.restante.content.AmqpForm;
import io.restante.engine.body.AmqpMessage;
import io.restante.engine.body.InternalAnnotations;
import io.restante.identifier.Identifiers;
import io.restante.identifier.JmsNames;
import io.restante.queue.QueueAddress;
import java.time.Duration;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import org.apache.qpid.proton.amqp.Symbol;
import org.apache.qpid.proton.amqp.UnsignedInteger;

/**
 * The destination and the sender of an event with a delivery delay. Until it is due, the event
 * waits in a queue, as a message with these values in an annotation.
 *
 * @param topic its name in the domain of the queue
 * @param sender the principal in whose name the event is published
 */
public record DelayedEvent(String topic, String eventId, Caller sender) {

  private static final Symbol ANNOTATION = InternalAnnotations.DELAYED_EVENT;

  /** Returns the queue in which the events of a domain wait. */
  public static QueueAddress queueOf(String domain) {
    return new QueueAddress(domain, JmsNames.DELAYED_EVENTS);
  }

  /**
   * Returns the event that a message of a queue holds, if it has one.
   *
   * @param form may be null
   */
  public static Optional<DelayedEvent> in(QueueAddress queue, AmqpForm form) {
    if (form == null || !queue.queue().equals(JmsNames.DELAYED_EVENTS)) {
      return Optional.empty();
    }
    String[] parts =
        String.valueOf(AmqpMessage.readHead(form).annotation(ANNOTATION)).split(" ", 3);
    return parts.length == 3 && Identifiers.isValid(parts[0]) && Identifiers.isValid(parts[1])
        ? Optional.of(new DelayedEvent(parts[0], parts[2], new Caller(parts[1])))
        : Optional.empty();
  }

  /** Returns the message for the queue. */
  public AmqpMessage wrap(AmqpMessage event) {
    return event.annotated(
        header -> {}, Map.of(ANNOTATION, topic + " " + sender.principalId() + " " + eventId));
  }

  /**
   * Returns the message for the topic.
   *
   * @param left the rest of its time to live, or null. A topic counts it from the publication
   */
  public static AmqpMessage unwrap(AmqpForm stored, Duration left) {
    return AmqpMessage.read(stored.bytes())
        .annotated(
            header -> {
              if (left != null && header.getTtl() != null) {
                header.setTtl(
                    UnsignedInteger.valueOf(
                        Math.max(1, Math.min(left.toMillis(), header.getTtl().longValue()))));
              }
            },
            Collections.singletonMap(ANNOTATION, null));
  }
}
