package io.restante.test.jms;

import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import jakarta.jms.Destination;
import jakarta.jms.InvalidDestinationRuntimeException;
import jakarta.jms.InvalidSelectorRuntimeException;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.JMSProducer;
import jakarta.jms.JMSRuntimeException;
import jakarta.jms.Message;
import jakarta.jms.Queue;
import jakarta.jms.QueueBrowser;
import jakarta.jms.TemporaryQueue;
import jakarta.jms.TemporaryTopic;
import jakarta.jms.TextMessage;
import jakarta.jms.Topic;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Enumeration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Selectors, browsers, temporary destinations and subscriptions, through the adapter and over AMQP.
 */
abstract class JmsFeaturesContract extends JmsRulesContract {
  /** The examples of section 3.8.1 of Jakarta Messaging, and the texts that each one selects. */
  private static final Map<String, List<String>> EXAMPLES =
      Map.ofEntries(
          entry("JMSType = 'car' AND color = 'blue' AND weight > 2500", List.of("heavy")),
          entry("age BETWEEN 15 AND 19", List.of("heavy")),
          entry("age NOT BETWEEN 15 AND 19", List.of("light")),
          entry("Country IN ('UK', 'US', 'France')", List.of("heavy")),
          entry("Country NOT IN ('UK', 'US', 'France')", List.of("light")),
          entry("phone LIKE '12%3'", List.of("heavy")),
          entry("phone NOT LIKE '12%3'", List.of("light")),
          entry("word LIKE 'l_se'", List.of("heavy")),
          entry("underscored LIKE '\\_%' ESCAPE '\\'", List.of("heavy")),
          entry("color IS NULL", List.of("bare")),
          entry("color IS NOT NULL", List.of("heavy", "light")),
          entry("NumberOfOrders > 1", List.of("light")),
          entry(
              "JMSDeliveryMode = 'PERSISTENT' AND JMSPriority = 4 AND JMSTimestamp > 0",
              List.of("heavy", "light", "bare")));

  @Test
  void examplesOfTheSpecificationSelectFromQueuesTopicsAndBrowsers() throws JMSException {
    try (JMSContext jms = connect(null)) {
      Queue queue = queue(jms);
      Topic topic = topic(jms);
      for (Map.Entry<String, List<String>> example : EXAMPLES.entrySet()) {
        String selector = "(" + example.getKey() + ") OR last";
        List<String> expected =
            Stream.concat(example.getValue().stream(), Stream.of("last")).toList();
        try (JMSConsumer subscriber = jms.createConsumer(topic, selector)) {
          sendExamples(jms, topic);
          assertThat(next(subscriber, expected.size())).as(selector).isEqualTo(expected);
        }
        sendExamples(jms, queue);
        assertThat(browse(jms.createBrowser(queue, selector))).as(selector).isEqualTo(expected);
        try (JMSConsumer consumer = jms.createConsumer(queue, selector)) {
          assertThat(next(consumer, expected.size())).as(selector).isEqualTo(expected);
        }
        try (JMSConsumer consumer = jms.createConsumer(queue)) {
          assertThat(next(consumer, 4 - expected.size()))
              .as(selector)
              .doesNotContainAnyElementsOf(expected);
        }
      }
    }
  }

  private static void sendExamples(JMSContext jms, Destination destination) {
    jms.createProducer()
        .setJMSType("car")
        .setProperty("color", "blue")
        .setProperty("weight", 2_600.5f)
        .setProperty("age", (byte) 15)
        .setProperty("Country", "UK")
        .setProperty("phone", "12993")
        .setProperty("word", "lose")
        .setProperty("underscored", "_foo")
        .setProperty("NumberOfOrders", "2")
        .send(destination, "heavy");
    jms.createProducer()
        .setJMSType("car")
        .setProperty("color", "blue")
        .setProperty("weight", 2_500)
        .setProperty("age", 20L)
        .setProperty("Country", "Peru")
        .setProperty("phone", "1234")
        .setProperty("word", "loose")
        .setProperty("underscored", "bar")
        .setProperty("NumberOfOrders", 2)
        .send(destination, "light");
    jms.createProducer().send(destination, "bare");
    jms.createProducer().setProperty("last", true).send(destination, "last");
  }

  /** The messages have no ids, whose lengths would differ. */
  @Test
  void marksForNoLocalDoNotCountForTheSize() throws JMSException {
    String text = "x".repeat(1_000);
    try (JMSContext plain = connect(null);
        JMSContext marked = connect("shop")) {
      Topic topic = topic(plain);
      plain.createProducer().setDisableMessageID(true).send(topic, text);
      int size = admin().get(topicPath()).json().path("storedBytes").asInt();
      admin().put(topicPath(), Map.of("payloadLimitBytes", size)).expect(200);
      JMSConsumer consumer = plain.createConsumer(topic);
      JMSProducer producer = marked.createProducer().setDisableMessageID(true);

      producer.send(topic, text);
      marked.createConsumer(topic, null, true);
      producer.send(topic, text);

      assertThat(next(consumer, 2)).containsOnly(text);
      assertThat(admin().get(topicPath()).json().path("storedBytes").asInt()).isEqualTo(3 * size);
      assertThatThrownBy(() -> producer.send(topic, text + "x"))
          .hasMessageContaining("payloadLimitBytes");
    }
  }

  @Test
  void noLocalSkipsTheEventsOfItsOwnConnection() throws JMSException {
    try (JMSContext own = connect(null);
        JMSContext other = connect(null)) {
      Topic topic = topic(own);
      JMSConsumer foreign = own.createConsumer(topic, "a OR b", true);
      JMSConsumer all = other.createConsumer(topic);

      own.createProducer().setProperty("a", true).send(topic, "own");
      Message received = all.receive(WAIT);
      received.clearBody();
      ((TextMessage) received).setText("passed on");
      other.createProducer().send(topic, "not selected").send(topic, received);

      assertThat(next(foreign)).isEqualTo("passed on");
    }
  }

  @Test
  void durableNoLocalSkipsTheEventsOfItsClientId() throws JMSException {
    try (JMSContext first = connect("shop")) {
      first.createDurableConsumer(topic(first), name, null, true).close();
    }
    try (JMSContext later = connect("shop");
        JMSContext other = connect("shop.eu")) {
      Topic topic = later.createTopic(name);
      later.createProducer().send(topic, "own");
      other.createProducer().send(topic, "foreign");

      assertThat(next(later.createDurableConsumer(topic, name, null, true))).isEqualTo("foreign");
    }
  }

  @Test
  void changeOfNoLocalMakesANewSubscription() throws JMSException {
    try (JMSContext own = connect("shop");
        JMSContext other = connect(null)) {
      Topic topic = topic(own);
      own.createDurableConsumer(topic, name, null, true).close();
      for (boolean noLocal : List.of(false, true)) {
        own.createProducer().send(topic, "old and own");
        other.createProducer().send(topic, "old");

        try (JMSConsumer consumer = own.createDurableConsumer(topic, name, null, noLocal)) {
          own.createProducer().send(topic, "own");
          other.createProducer().send(topic, "foreign");

          assertThat(next(consumer)).isEqualTo(noLocal ? "foreign" : "own");
        }
      }
    }
  }

  @Test
  void delayedEventsGetTheirPositionsWhenTheyAreDue() throws JMSException {
    List<String> texts = IntStream.range(0, 5).mapToObj(i -> "later" + i).toList();
    try (JMSContext jms = connect(null)) {
      Topic topic = topic(jms);
      JMSConsumer consumer = jms.createConsumer(topic);
      jms.createProducer().setDeliveryDelay(3_600_000).send(topic, "in an hour");
      jms.createProducer().send(topic, "now");
      texts.forEach(
          text ->
              jms.createProducer()
                  .setDeliveryDelay(1_500)
                  .setTimeToLive(600_000)
                  .send(topic, text));

      assertThat(next(consumer)).isEqualTo("now");
      for (String text : texts) {
        Message message = consumer.receive(WAIT);
        assertThat(message.getBody(String.class)).isEqualTo(text);
        assertThat(message.getJMSDeliveryTime())
            .isEqualTo(message.getJMSTimestamp() + 1_500)
            .isLessThanOrEqualTo(System.currentTimeMillis());
        assertThat(message.getJMSDestination()).isEqualTo(topic);
      }
      assertThat(admin().get(topicPath()).text("lastPosition")).isEqualTo("6");
    }
  }

  @Test
  void selectorIsRefusedIfItIsMalformedOrAbove16KiB() {
    try (JMSContext jms = connect(null)) {
      for (Destination destination : List.of(queue(jms), topic(jms))) {
        assertThatThrownBy(() -> jms.createConsumer(destination, "color = "))
            .isInstanceOf(InvalidSelectorRuntimeException.class);
        assertThatThrownBy(
                () -> jms.createConsumer(destination, "color = '" + "x".repeat(16_384) + "'"))
            .hasMessageContaining("16,384 characters");
        String ids =
            Stream.generate(() -> "'" + UUID.randomUUID() + "',")
                .limit(400)
                .collect(Collectors.joining());
        try (JMSConsumer consumer = jms.createConsumer(destination, "id IN (" + ids + "'last')")) {
          jms.createProducer().setProperty("id", "last").send(destination, "selected");
          assertThat(consumer.receiveBody(String.class, WAIT)).isEqualTo("selected");
        }
      }
    }
  }

  @Test
  void replyIsFoundByTheIdOfItsRequestAmongOthers() throws JMSException {
    try (JMSContext jms = connect(null)) {
      Queue queue = queue(jms);
      Message request = jms.createTextMessage("request");
      jms.createProducer().send(queue, request);
      for (int i = 0; i < 40; i++) {
        jms.createProducer().setJMSCorrelationID("other-" + i).send(queue, "reply-" + i);
      }
      String id = request.getJMSMessageID();
      JMSConsumer waiting = jms.createConsumer(queue, "JMSCorrelationID = '" + id + "'");
      assertThat(waiting.receiveNoWait()).isNull();

      jms.createProducer().setJMSCorrelationID(id).send(queue, "mine");

      assertThat(next(waiting)).isEqualTo("mine");
      assertThat(next(jms.createConsumer(queue, "JMSCorrelationID = 'other-7'")))
          .isEqualTo("reply-7");
      assertThat(next(jms.createConsumer(queue, "JMSMessageID = '" + id + "'")))
          .isEqualTo("request");
    }
  }

  @Test
  void selectedMessageComesAgainAfterARollback() throws Exception {
    try (JMSContext sender = connect(null);
        JMSContext jms = transacted()) {
      Queue queue = queue(jms);
      sender.createProducer().send(queue, "other").setProperty("mine", true).send(queue, "mine");
      JMSConsumer consumer = jms.createConsumer(queue, "mine");

      assertThat(receive(jms, consumer, false)).isEqualTo("mine");
      assertThat(receive(jms, consumer, true)).isEqualTo("mine");
      assertThat(next(sender.createConsumer(queue))).isEqualTo("other");
    }
  }

  @Test
  void browserShowsMoreThanAPageAndLeasesNothing() throws JMSException {
    List<String> texts = IntStream.range(0, 130).mapToObj(i -> "m" + i).toList();
    try (JMSContext jms = connect(null)) {
      Queue queue = queue(jms);
      assertThat(browse(jms.createBrowser(queue))).isEmpty();
      texts.forEach(text -> jms.createProducer().send(queue, text));

      assertThat(browse(jms.createBrowser(queue))).isEqualTo(texts);

      assertThat(jms.createConsumer(queue).receive(WAIT).getJMSRedelivered()).isFalse();
    }
  }

  @Test
  void temporaryDestinationsCarryRepliesUntilTheyAreDeleted() throws JMSException {
    try (JMSContext asking = connect(null);
        JMSContext answering = connect(null)) {
      Queue requests = queue(asking);
      JMSConsumer server = answering.createConsumer(requests);
      TemporaryQueue queue = asking.createTemporaryQueue();
      TemporaryTopic topic = asking.createTemporaryTopic();
      for (Destination replies : List.of(queue, topic)) {
        try (JMSConsumer consumer = asking.createConsumer(replies, "isFinal")) {
          asking.createProducer().setJMSReplyTo(replies).send(requests, "question");
          Destination asked = server.receive(WAIT).getJMSReplyTo();
          answering
              .createProducer()
              .send(asked, "draft")
              .setProperty("isFinal", true)
              .send(asked, "answer");

          assertThat(next(consumer)).isEqualTo("answer");
          assertThatThrownBy(() -> answering.createConsumer(asked))
              .isInstanceOf(JMSRuntimeException.class);
        }
      }
      String path = "/domains/main/topics/" + topic.getTopicName().replaceFirst(".*/", "");
      admin().get(path).expect(200);

      queue.delete();
      topic.delete();

      await().pollInSameThread().until(() -> admin().get(path).status() == 404);
    }
  }

  @Test
  void sharedSubscriptionThatIsNotDurableLastsAsLongAsOneOfItsConsumers() throws JMSException {
    try (JMSContext first = connect(null);
        JMSContext second = connect(null)) {
      Topic topic = topic(first);
      JMSConsumer leaving = first.createSharedConsumer(topic, name);
      JMSConsumer staying = second.createSharedConsumer(topic, name);
      assertThat(groups()).hasSize(1);

      leaving.close();
      first.createProducer().send(topic, "news");
      assertThat(next(staying)).isEqualTo("news");

      staying.close();
      await().pollInSameThread().until(() -> groups().isEmpty());
    }
  }

  @Test
  void unsubscribeDeletesASubscriptionWithoutAConsumer() throws JMSException {
    try (JMSContext jms = connect("shop")) {
      Topic topic = topic(jms);
      JMSConsumer consumer = jms.createDurableConsumer(topic, name);
      assertThatThrownBy(() -> jms.unsubscribe(name)).isInstanceOf(JMSRuntimeException.class);
      consumer.close();
      jms.createSharedDurableConsumer(topic, name + "-shared").close();
      jms.createProducer().send(topic, "lost");

      jms.unsubscribe(name);
      jms.unsubscribe(name + "-shared");

      assertThat(groups()).isEmpty();
      assertThatThrownBy(() -> jms.unsubscribe(name))
          .isInstanceOf(InvalidDestinationRuntimeException.class);
      consumer = jms.createDurableConsumer(topic, name);
      jms.createProducer().send(topic, "new");
      assertThat(next(consumer)).isEqualTo("new");
    }
  }

  @Test
  void durableSubscriptionKeepsItsSelectorUntilASubscriberHasAnotherOne() throws JMSException {
    try (JMSContext jms = connect(null)) {
      Topic topic = topic(jms);
      jms.createSharedDurableConsumer(topic, name, "n > 1").close();
      IntStream.of(1, 2)
          .forEach(n -> jms.createProducer().setProperty("n", n).send(topic, "m" + n));
      try (JMSConsumer consumer = jms.createSharedDurableConsumer(topic, name, "n > 1")) {
        assertThat(next(consumer)).isEqualTo("m2");
      }
      jms.createProducer().setProperty("n", 3).send(topic, "m3");

      JMSConsumer consumer = jms.createSharedDurableConsumer(topic, name, "n > 3");

      jms.createProducer().setProperty("n", 4).send(topic, "m4");
      assertThat(next(consumer)).isEqualTo("m4");
      assertThat(groups().at("/0/filter/selector").asText()).isEqualTo("n > 3");
    }
  }

  @Test
  void messageOfFiveMegabytesNeedsAHigherLimit() throws JMSException {
    byte[] large = new byte[5_000_000];
    new Random(1).nextBytes(large);
    try (JMSContext jms = connect(null)) {
      Queue queue = queue(jms);
      Topic topic = topic(jms);
      jms.createConsumer(topic).close();
      assertThatThrownBy(() -> jms.createProducer().send(queue, large))
          .hasMessageContaining("at most");
    }
    for (String path : List.of(queuePath(), topicPath())) {
      admin().put(path, Map.of("payloadLimitBytes", 6 << 20)).expect(200);
    }
    try (JMSContext jms = connect(null)) {
      for (Destination destination : List.of(jms.createQueue(name), jms.createTopic(name))) {
        JMSConsumer consumer = jms.createConsumer(destination);

        jms.createProducer().send(destination, large).send(destination, "small");

        assertThat(Arrays.mismatch(consumer.receiveBody(byte[].class, WAIT), large)).isEqualTo(-1);
        assertThat(next(consumer)).isEqualTo("small");
      }
    }
  }

  private JsonNode groups() {
    return admin().get(topicPath() + "/groups").expect(200).json().required("groups");
  }

  static List<String> next(JMSConsumer consumer, int count) throws JMSException {
    List<String> texts = new ArrayList<>();
    while (texts.size() < count) {
      texts.add(next(consumer));
    }
    return texts;
  }

  private static List<String> browse(QueueBrowser browser) throws JMSException {
    try (browser) {
      List<String> texts = new ArrayList<>();
      for (Enumeration<?> messages = browser.getEnumeration(); messages.hasMoreElements(); ) {
        texts.add(((Message) messages.nextElement()).getBody(String.class));
      }
      return texts;
    }
  }
}
