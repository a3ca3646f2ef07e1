package io.restante.test.jms.moved;

import static java.nio.charset.StandardCharsets.UTF_8;

import jakarta.jms.BytesMessage;
import jakarta.jms.Destination;
import jakarta.jms.JMSException;
import jakarta.jms.MapMessage;
import jakarta.jms.Message;
import jakarta.jms.MessageEOFException;
import jakarta.jms.ObjectMessage;
import jakarta.jms.Queue;
import jakarta.jms.QueueBrowser;
import jakarta.jms.StreamMessage;
import jakarta.jms.TextMessage;
import jakarta.jms.Topic;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Enumeration;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;

/** Describes all that an application can read of a message, in one line and for any provider. */
public final class Descriptions {
  /** Artemis adds these properties for the transport of a large message. */
  private static final String OF_TRANSPORT = "_AMQ_LARGE_";

  private Descriptions() {}

  public static String of(Message message) throws JMSException {
    Map<String, String> properties = new TreeMap<>();
    for (String name : names(message.getPropertyNames())) {
      if (!name.startsWith(OF_TRANSPORT) && !name.equals("JMSXDeliveryCount")) {
        properties.put(name, typed(message.getObjectProperty(name)));
      }
    }
    return "priority=%d id=%s sent=%d due=%d expires=%d mode=%d type=%s correlation=%s to=%s replyTo=%s %s %s"
        .formatted(
            message.getJMSPriority(),
            message.getJMSMessageID(),
            message.getJMSTimestamp(),
            // Without a delay, Artemis has 0, and Qpid JMS the time of the send.
            Math.max(message.getJMSDeliveryTime(), message.getJMSTimestamp()),
            message.getJMSExpiration(),
            message.getJMSDeliveryMode(),
            message.getJMSType(),
            typed(
                message.propertyExists("binaryCorrelation")
                    ? message.getJMSCorrelationIDAsBytes()
                    : message.getJMSCorrelationID()),
            // For a dead letter, the destination of Artemis is neither a queue nor a topic.
            message.propertyExists("_AMQ_ORIG_QUEUE") ? null : name(message.getJMSDestination()),
            name(message.getJMSReplyTo()),
            properties,
            body(message));
  }

  public static List<String> ofAll(QueueBrowser browser) throws JMSException {
    List<String> all = new ArrayList<>();
    for (Enumeration<?> messages = browser.getEnumeration(); messages.hasMoreElements(); ) {
      all.add(of((Message) messages.nextElement()));
    }
    return all;
  }

  private static String body(Message message) throws JMSException {
    if (message instanceof TextMessage text) {
      return "text " + typed(text.getText());
    }
    if (message instanceof ObjectMessage object) {
      return "object " + typed(object.getObject());
    }
    if (message instanceof BytesMessage bytes) {
      bytes.reset();
      byte[] all = new byte[(int) bytes.getBodyLength()];
      bytes.readBytes(all);
      return "bytes " + typed(all);
    }
    if (message instanceof MapMessage map) {
      Map<String, String> entries = new TreeMap<>();
      for (String name : names(map.getMapNames())) {
        entries.put(name, typed(map.getObject(name)));
      }
      return "map " + entries;
    }
    return message instanceof StreamMessage stream ? "stream " + values(stream) : "no body";
  }

  private static List<String> values(StreamMessage stream) throws JMSException {
    List<String> values = new ArrayList<>();
    stream.reset();
    try {
      while (true) {
        values.add(typed(stream.readObject()));
      }
    } catch (MessageEOFException end) {
      return values;
    }
  }

  private static String typed(Object value) {
    if (value == null) {
      return "null";
    }
    String text =
        value instanceof byte[] bytes ? HexFormat.of().formatHex(bytes) : value.toString();
    return value.getClass().getSimpleName()
        + ":"
        + (text.length() > 100 ? UUID.nameUUIDFromBytes(text.getBytes(UTF_8)).toString() : text);
  }

  private static String name(Destination destination) throws JMSException {
    if (destination instanceof Queue queue) {
      return "queue:" + queue.getQueueName();
    }
    return destination instanceof Topic topic ? "topic:" + topic.getTopicName() : null;
  }

  private static List<String> names(Enumeration<?> names) {
    return Collections.list(names).stream().map(String.class::cast).toList();
  }
}
