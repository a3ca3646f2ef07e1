package io.restante.engine.outbox;

import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import java.util.Enumeration;
import java.util.HashMap;
import java.util.Map;

/**
 * Converts outbox events and dead letter references to JMS messages, and back. The messages have
 * properties but no body.
 */
public final class OutboxMessages {
  private static final String EVENT_ID = "eventId";

  private OutboxMessages() {}

  static Message of(JMSContext context, DueOutboxEvent event) throws JMSException {
    Message message = context.createMessage();
    if (event.type() == EventType.DEAD_LETTER) {
      for (Map.Entry<String, String> property :
          DeadLetterReference.of(event).properties().entrySet()) {
        message.setStringProperty(property.getKey(), property.getValue());
      }
    } else {
      message.setLongProperty(EVENT_ID, event.id());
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

  static long eventId(Message message) throws JMSException {
    return message.getLongProperty(EVENT_ID);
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
