package io.restante.test.jms.moved;

import static java.nio.charset.StandardCharsets.UTF_8;

import jakarta.jms.BytesMessage;
import jakarta.jms.DeliveryMode;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.JMSProducer;
import jakarta.jms.MapMessage;
import jakarta.jms.Message;
import jakarta.jms.Queue;
import jakarta.jms.StreamMessage;
import jakarta.jms.Topic;
import java.io.Serializable;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.UUID;

/** Sends the messages of the tests to one queue, in a transacted session. */
final class Samples {
  private static final int TYPES = 6;
  private static final int LARGE = 200_000;
  private static final long HOUR = Duration.ofHours(1).toMillis();
  private static final List<Object> VALUES =
      Arrays.asList(true, (byte) -1, (short) 2, 3, 4L, 5.5f, Double.NaN, "Grüße 😀", "", null);

  private final JMSContext jms;
  private final Queue queue;
  private final List<String> sent = new ArrayList<>();

  /** Only the application has this class, so Restante could not deserialize it. */
  record Order(String text) implements Serializable {}

  Samples(JMSContext jms, Queue queue) {
    this.jms = jms;
    this.queue = queue;
  }

  /** Returns the descriptions of the messages of a backlog, or of texts. */
  List<String> sent() {
    return sent;
  }

  /** Sends each type without a body, and with an empty, a small and two large texts. */
  void bodies() throws JMSException {
    JMSProducer producer = producer();
    producer.send(queue, jms.createTextMessage(null));
    producer.send(queue, jms.createBytesMessage());
    producer.send(queue, jms.createMapMessage());
    producer.send(queue, jms.createStreamMessage());
    producer.send(queue, jms.createObjectMessage());
    // After compression, Artemis stores only the noise as a large message.
    for (String text : List.of("", "Grüße 😀", "x".repeat(LARGE), noise(LARGE))) {
      for (int type = 0; type < TYPES; type++) {
        producer.send(queue, message(type, text));
      }
    }
  }

  void headers(Queue replies, Topic topic) throws JMSException {
    for (String id :
        List.of("order 7/ä", "", "ID:1", "ID:AMQP_UUID:" + new UUID(1, 2), "c".repeat(2000))) {
      Message message = jms.createMessage();
      message.setJMSCorrelationID(id);
      producer().send(queue, message);
    }
    producer()
        .setJMSCorrelationIDAsBytes(new byte[] {0, -1})
        .setProperty("binaryCorrelation", true)
        .send(queue, "headers");
    producer().setJMSReplyTo(replies).setJMSType("request").send(queue, "headers");
    producer().setJMSReplyTo(topic).send(queue, "headers");
    producer().setPriority(0).send(queue, "headers");
    producer().setPriority(9).setDeliveryMode(DeliveryMode.NON_PERSISTENT).send(queue, "headers");
    producer().setTimeToLive(2400 * HOUR).send(queue, "headers");
    producer().setDeliveryDelay(1).send(queue, "headers");
    producer().setDisableMessageID(true).setDisableMessageTimestamp(true).send(queue, "headers");
    producer()
        .setProperty("JMSXGroupID", "a b")
        .setProperty("JMSXGroupSeq", -1)
        .send(queue, "headers");
    producer().setProperty("JMSXUserID", "ada").send(queue, "headers");
    producer().setProperty("_AMQ_DUPL_ID", "once").send(queue, "headers");
    producer().setProperty("_AMQ_LVQ_NAME", "price").send(queue, "headers");
    producer().setProperty("_AMQ_LVQ_NAME", "price").send(queue, "headers");
    Message many = jms.createMessage();
    for (int i = 0; i < 50; i++) {
      many.setObjectProperty("größe" + i, VALUES.get(i % VALUES.size()));
    }
    producer().send(queue, many);
  }

  /**
   * Sends all types in turn. Of 100 messages, one is scheduled, one expires at once, one expires
   * after a day, and one is urgent. About one in 500 is large.
   */
  void backlog(int from, int count) throws JMSException {
    for (int i = from; i < from + count; i++) {
      JMSProducer producer = producer().setProperty("n", i).setJMSCorrelationID("c" + i);
      switch (i % 100) {
        case 11 -> producer.setDeliveryDelay(HOUR + i).setProperty("scheduled", true);
        case 32 -> producer.setTimeToLive(1).setProperty("expired", true);
        case 53 -> producer.setTimeToLive(24 * HOUR);
        case 74 -> producer.setPriority(7);
        default -> producer.setProperty("JMSXGroupID", "g" + i % 7);
      }
      send(producer, message(i % TYPES, i % 499 == 0 ? noise(LARGE + i) : "body " + i));
    }
  }

  void texts(int count, int length) throws JMSException {
    for (int i = 0; i < count; i++) {
      send(producer(), jms.createTextMessage(noise(length)));
    }
  }

  /** Lets two subscribers fail on one event. */
  void deadLetters(Topic topic) {
    try (JMSConsumer first = jms.createConsumer(topic);
        JMSConsumer second = jms.createConsumer(topic)) {
      producer().setTimeToLive(HOUR).send(topic, noise(LARGE));
      jms.commit();
      Objects.requireNonNull(first.receiveBody(String.class, 20_000));
      Objects.requireNonNull(second.receiveBody(String.class, 20_000));
      jms.rollback();
    }
  }

  /** In Artemis, the producers of one context share these options. */
  private JMSProducer producer() {
    return jms.createProducer()
        .setPriority(Message.DEFAULT_PRIORITY)
        .setDeliveryMode(DeliveryMode.PERSISTENT)
        .setTimeToLive(0)
        .setDeliveryDelay(0)
        .setDisableMessageID(false)
        .setDisableMessageTimestamp(false);
  }

  private void send(JMSProducer producer, Message message) throws JMSException {
    producer.send(queue, message);
    sent.add(Descriptions.of(message));
  }

  private Message message(int type, String text) throws JMSException {
    List<Object> values = new ArrayList<>(VALUES);
    values.addAll(List.of('ß', new byte[0], text.getBytes(UTF_8), text));
    return switch (type) {
      case 0 -> jms.createTextMessage(text);
      case 1 -> jms.createObjectMessage(new Order(text));
      case 2 -> {
        BytesMessage bytes = jms.createBytesMessage();
        bytes.writeBytes(text.getBytes(UTF_8));
        yield bytes;
      }
      case 3 -> {
        MapMessage map = jms.createMapMessage();
        for (int i = 0; i < values.size(); i++) {
          map.setObject("key " + i, values.get(i));
        }
        yield map;
      }
      case 4 -> {
        StreamMessage stream = jms.createStreamMessage();
        for (Object value : values) {
          stream.writeObject(value);
        }
        yield stream;
      }
      default -> jms.createMessage();
    };
  }

  private static String noise(int length) {
    return new String(new Random(length).ints(length, '0', 'z').toArray(), 0, length);
  }
}
