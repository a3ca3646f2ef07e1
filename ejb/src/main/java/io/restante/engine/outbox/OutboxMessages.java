package io.restante.engine.outbox;

import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import java.util.Enumeration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Converts outbox events and dead letter references to JMS messages, and back. The messages have
 * properties but no body.
 */
public final class OutboxMessages {
  /** The id of the first event. Releases up to 6 know only this property. */
  private static final String EVENT_ID = "eventId";

  /** The ids of all events, separated by commas. */
  private static final String EVENT_IDS = "eventIds";

  private OutboxMessages() {}

  /** Returns one message for events of the same type. */
  static Message ofBatch(JMSContext context, List<DueOutboxEvent> events) throws JMSException {
    Message message = context.createMessage();
    message.setLongProperty(EVENT_ID, events.get(0).id());
    message.setStringProperty(
        EVENT_IDS,
        events.stream().map(event -> Long.toString(event.id())).collect(Collectors.joining(",")));
    return message;
  }

  static Message ofReference(JMSContext context, DueOutboxEvent event) throws JMSException {
    Message message = context.createMessage();
    for (Map.Entry<String, String> property :
        DeadLetterReference.of(event).properties().entrySet()) {
      message.setStringProperty(property.getKey(), property.getValue());
    }
    return message;
  }

  /** Returns the name of the queue for an event. */
  static String queue(DueOutboxEvent event) {
    return event
        .type()
        .kind()
        .map("restante.%s"::formatted)
        .orElseGet(() -> queueOfDead(DeadLetterReference.of(event).kind()));
  }

  /** Returns the name of the queue with the references to dead letters of a kind. */
  public static String queueOfDead(String kind) {
    return "restante.dlq.%s".formatted(kind);
  }

  static List<Long> eventIds(Message message) throws JMSException {
    String ids = message.getStringProperty(EVENT_IDS);
    return ids == null
        ? List.of(message.getLongProperty(EVENT_ID))
        : Stream.of(ids.split(",", -1)).map(Long::valueOf).toList();
  }

  /**
   * Returns the reference in a message.
   *
   * @throws IllegalArgumentException if the message is not a reference
   */
  public static DeadLetterReference reference(Message message) throws JMSException {
    Map<String, String> properties = new HashMap<>();
    for (Enumeration<?> names = message.getPropertyNames(); names.hasMoreElements(); ) {
      String name = (String) names.nextElement();
      properties.put(name, message.getStringProperty(name));
    }
    return DeadLetterReference.of(properties);
  }
}
