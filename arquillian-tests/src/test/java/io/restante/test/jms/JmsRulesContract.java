package io.restante.test.jms;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.RestClient;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.JMSProducer;
import jakarta.jms.Message;
import jakarta.jms.Queue;
import jakarta.jms.Topic;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The rules of JMS that hold through the adapter and over AMQP. */
abstract class JmsRulesContract {
  static final long WAIT = 20_000;

  final String name = TestDomain.unique("jms");

  abstract RestClient admin();

  /** Returns a context in which each call takes effect at once. The client id may be null. */
  abstract JMSContext connect(String clientId);

  /** Receives the next text in a transaction of a context from {@link #transacted}. */
  abstract String receive(JMSContext jms, JMSConsumer consumer, boolean commits) throws Exception;

  abstract JMSContext transacted();

  /** Creates the queue, unless its first use does. */
  abstract Queue queue(JMSContext jms);

  /** Creates the topic, unless its first use does. */
  abstract Topic topic(JMSContext jms);

  @Test
  void expiredEventsOfAnAbsentSubscriberVanish() throws JMSException {
    try (JMSContext jms = connect(null)) {
      Topic topic = topic(jms);
      jms.createSharedDurableConsumer(topic, name).close();
      sendExpiring(jms, topic, 1_200);
      long end = System.currentTimeMillis() + 1_000;
      jms.createProducer().send(topic, "lasting");
      await().until(() -> System.currentTimeMillis() > end);

      assertThat(next(jms.createSharedDurableConsumer(topic, name))).isEqualTo("lasting");
      assertThat(admin().get(topicPath() + "/groups/" + name).text("deadLetters")).isEqualTo("0");
    }
  }

  private static void sendExpiring(JMSContext jms, Topic topic, int count) {
    JMSProducer producer = jms.createProducer().setTimeToLive(1_000);
    for (int i = 0; i < count; i++) {
      producer.send(topic, "fleeting");
    }
  }

  @Test
  void fullTopicRemovesOnlyTheEventsThatItsGroupsHaveFinished() throws JMSException {
    try (JMSContext jms = connect(null)) {
      Topic topic = topic(jms);
      JMSConsumer consumer = jms.createSharedDurableConsumer(topic, name);
      admin().put(topicPath(), Map.of("maxEvents", 10)).expect(200);
      for (int i = 0; i < 25; i++) {
        jms.createProducer().send(topic, "m" + i);
        assertThat(next(consumer)).isEqualTo("m" + i);
      }
      consumer.close();
      await()
          .until(
              () -> admin().get(topicPath() + "/groups/" + name).text("checkpoint").equals("25"));

      for (int i = 0; i < 10; i++) {
        jms.createProducer().send(topic, "unread");
      }
      assertThatThrownBy(() -> jms.createProducer().send(topic, "eleventh"))
          .hasMessageContaining("full");
    }
  }

  @Test
  void messageThatIsRolledBackComesFirst() throws Exception {
    try (JMSContext sender = connect(null);
        JMSContext jms = transacted()) {
      Queue queue = queue(jms);
      List.of("m0", "m1", "m2", "m3").forEach(text -> sender.createProducer().send(queue, text));
      JMSConsumer consumer = jms.createConsumer(queue);

      assertThat(receive(jms, consumer, false)).isEqualTo("m0");

      for (String text : List.of("m0", "m1", "m2", "m3")) {
        assertThat(receive(jms, consumer, true)).isEqualTo(text);
      }
    }
  }

  @Test
  void plainSubscriberGetsItsMessageAgainAfterARollback() throws Exception {
    try (JMSContext sender = connect(null);
        JMSContext jms = transacted()) {
      Topic topic = topic(jms);
      JMSConsumer consumer = jms.createConsumer(topic);
      sender.createProducer().send(topic, "news");

      assertThat(receive(jms, consumer, false)).isEqualTo("news");
      assertThat(receive(jms, consumer, true)).isEqualTo("news");
    }
  }

  @Test
  void subscriptionsWhoseNamesJoinToTheSameTextEachGetAllMessages() throws JMSException {
    try (JMSContext europe = connect("shop.eu");
        JMSContext shop = connect("shop")) {
      Topic topic = topic(shop);
      List<JMSConsumer> consumers =
          List.of(
              europe.createDurableConsumer(topic, "billing"),
              shop.createDurableConsumer(topic, "eu.billing"));
      for (int i = 0; i < 10; i++) {
        shop.createProducer().send(topic, "m" + i);
      }

      for (JMSConsumer consumer : consumers) {
        for (int i = 0; i < 10; i++) {
          assertThat(next(consumer)).isEqualTo("m" + i);
        }
      }
    }
  }

  @Test
  void subscriptionMayHaveALongNameWithAnyJavaLetters() throws JMSException {
    String subscription = ("com.example.Größe$Listener_" + name + ".").repeat(4).substring(0, 128);
    try (JMSContext jms = connect(null)) {
      Topic topic = topic(jms);
      jms.createSharedDurableConsumer(topic, subscription).close();
      jms.createProducer().send(topic, "kept");

      assertThat(next(jms.createSharedDurableConsumer(topic, subscription))).isEqualTo("kept");
    }
  }

  @Test
  void scheduledDeliveryOfArtemisDelaysTheMessage() {
    Instant later = Instant.now().plusSeconds(3_600).truncatedTo(ChronoUnit.SECONDS).plusMillis(1);
    try (JMSContext jms = connect(null)) {
      jms.createProducer()
          .setProperty("_AMQ_SCHED_DELIVERY", later.toEpochMilli())
          .send(queue(jms), "later");
    }

    assertThat(messages().path(0).path("state").asText()).isEqualTo("SCHEDULED");
    assertThat(messages().path(0).path("notBefore").asText()).isEqualTo(later.toString());
  }

  @Test
  void groupIdMayBeAnyTextOrAbsentInAStrictQueue() throws JMSException {
    admin().put(queuePath(), Map.of("ordering", "STRICT_PER_KEY")).expect(201);
    try (JMSContext jms = connect(null)) {
      Queue queue = jms.createQueue(name);
      JMSConsumer consumer = jms.createConsumer(queue);
      for (String group : Arrays.asList("customer 42", "Müller", "€".repeat(255), null)) {
        Message message = jms.createMessage();
        if (group != null) {
          message.setStringProperty("JMSXGroupID", group);
        }
        jms.createProducer().send(queue, message);

        assertThat(consumer.receive(WAIT).getStringProperty("JMSXGroupID")).isEqualTo(group);
      }
    }
  }

  @Test
  void withMessageGroupsNoMessageWaitsForADelayedOne() throws JMSException {
    admin()
        .put(queuePath(), Map.of("ordering", "STRICT_PER_KEY", "messageGroups", true))
        .expect(201);
    try (JMSContext jms = connect(null)) {
      Queue queue = jms.createQueue(name);
      JMSConsumer consumer = jms.createConsumer(queue);
      for (String group : Arrays.asList("default", "customer 42", null)) {
        JMSProducer producer = jms.createProducer();
        if (group != null) {
          producer.setProperty("JMSXGroupID", group);
        }
        producer.setDeliveryDelay(3_600_000).send(queue, "later");
        producer.setDeliveryDelay(0).send(queue, "now");

        assertThat(next(consumer)).as(group).isEqualTo("now");
      }
    }

    String scheduled = queuePath() + "/messages?state=SCHEDULED";
    assertThat(admin().get(scheduled).expect(200).json().findValuesAsText("orderingKey"))
        .hasSize(2)
        .contains("default");
  }

  @Test
  void messageWithTheLongestTimeToLiveNeverExpires() throws JMSException {
    try (JMSContext jms = connect(null)) {
      JMSProducer producer = jms.createProducer().setTimeToLive(Long.MAX_VALUE);
      Topic topic = topic(jms);
      JMSConsumer subscriber = jms.createConsumer(topic);
      Queue queue = queue(jms);

      producer.send(topic, "event").send(queue, "plain");
      admin().put(queuePath(), Map.of("defaultTtlSeconds", 60)).expect(200);
      producer.send(queue, "beside a default");

      assertThat(messages().findValuesAsText("expiresAt"))
          .containsExactly("9999-12-31T23:59:59.999Z");
      assertThat(next(subscriber)).isEqualTo("event");
      JMSConsumer consumer = jms.createConsumer(queue);
      assertThat(List.of(next(consumer), next(consumer)))
          .containsExactly("plain", "beside a default");
    }
  }

  final String queuePath() {
    return "/domains/main/queues/" + name;
  }

  final String topicPath() {
    return "/domains/main/topics/" + name;
  }

  final JsonNode messages() {
    return admin().get(queuePath() + "/messages").expect(200).json().path("messages");
  }

  static String next(JMSConsumer consumer) throws JMSException {
    Message message = consumer.receive(WAIT);
    assertThat(message).as("the next message").isNotNull();
    return message.getBody(String.class);
  }
}
