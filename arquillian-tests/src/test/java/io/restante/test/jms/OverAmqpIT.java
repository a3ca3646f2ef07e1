package io.restante.test.jms;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.RestClient;
import io.restante.test.harness.TestServer;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.JMSProducer;
import jakarta.jms.Queue;
import jakarta.jms.Topic;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.qpid.jms.JmsConnectionFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The rules of JMS for Qpid JMS on the network. */
@Tag("slow")
class OverAmqpIT extends JmsFeaturesContract {
  static JmsConnectionFactory factory(String options) {
    return new JmsConnectionFactory(
        "test", TestServer.adminToken(), "amqp://127.0.0.1:" + TestServer.amqpPort() + options);
  }

  @Override
  RestClient admin() {
    return RestClient.admin();
  }

  @Override
  JMSContext connect(String clientId) {
    return factory(clientId == null ? "" : "?jms.clientID=" + clientId).createContext();
  }

  @Override
  JMSContext transacted() {
    return factory("").createContext(JMSContext.SESSION_TRANSACTED);
  }

  @Override
  String receive(JMSContext jms, JMSConsumer consumer, boolean commits) throws JMSException {
    String text = next(consumer);
    if (commits) {
      jms.commit();
    } else {
      jms.rollback();
    }
    return text;
  }

  @Override
  Queue queue(JMSContext jms) {
    admin().put(queuePath(), Map.of("retryBaseMillis", 0, "maxAttempts", 10)).expect(201);
    return jms.createQueue(name);
  }

  @Override
  Topic topic(JMSContext jms) {
    admin().put(topicPath(), Map.of("whenFull", "DROP_FINISHED")).expect(201);
    return jms.createTopic(name);
  }

  @Test
  void limitOfRedeliveriesInTheUriParksAMessageThatTheClientRepeatsItself() throws JMSException {
    try (JMSContext jms =
        factory("?jms.redeliveryPolicy.maxRedeliveries=3")
            .createContext(JMSContext.CLIENT_ACKNOWLEDGE)) {
      Queue queue = queue(jms);
      jms.createProducer().send(queue, "poison").send(queue, "good");
      JMSConsumer consumer = jms.createConsumer(queue);

      int calls = 0;
      while (next(consumer).equals("poison")) {
        assertThat(++calls).isLessThan(10);
        jms.recover();
      }

      await().until(() -> messages().path(0).path("state").asText().equals("DEAD_LETTERED"));
    }
  }

  @Test
  void producersMayShareAClientIdAndADuplicateIdIsStoredOnce() {
    try (JMSContext first = connect(name);
        JMSContext second = connect(name)) {
      Queue queue = queue(first);
      first.createProducer().setProperty("_AMQ_DUPL_ID", "once").send(queue, "text");
      second.createProducer().setProperty("_AMQ_DUPL_ID", "once").send(queue, "text");
    }

    assertThat(messages()).hasSize(1);
  }

  @Test
  void secondConnectionOfAClientCannotSplitItsDurableSubscription() throws JMSException {
    try (JMSContext second = connect(name)) {
      Topic topic = topic(second);
      try (JMSContext first = connect(name)) {
        first.createDurableConsumer(topic, "billing").close();
        first.createDurableConsumer(topic, "billing");

        assertThatThrownBy(() -> second.createDurableConsumer(topic, "billing"))
            .hasMessageContaining("client id");
        first.createSharedDurableConsumer(topic, "shared");
        second.createSharedDurableConsumer(topic, "shared");
      }
      second.createProducer().send(topic, "event");

      assertThat(next(second.createDurableConsumer(topic, "billing"))).isEqualTo("event");
    }
  }

  @Test
  void clientIdOfAnotherDomainIsNoConflict() throws JMSException {
    String other = "/domains/" + TestDomain.newDomain(admin()).domain() + "/topics/news";
    admin().put(other, Map.of()).expect(201);
    try (JMSContext first = connect(name);
        JMSContext second = connect(name)) {
      first.createDurableConsumer(topic(first), "billing");
      JMSConsumer consumer = second.createDurableConsumer(second.createTopic(other), "billing");
      second.createProducer().send(second.createTopic(other), "event");

      assertThat(next(consumer)).isEqualTo("event");
    }
  }

  @Test
  void transactionSendsAndReceivesThousandsOfMessages() throws JMSException {
    try (JMSContext jms = transacted()) {
      Queue queue = queueForMany(jms);
      JMSProducer producer = jms.createProducer();
      IntStream.range(0, 10_000).forEach(i -> producer.send(queue, "m" + i));
      jms.commit();

      assertThat(next(jms.createConsumer(queue), 10_000)).doesNotHaveDuplicates();
      jms.commit();

      assertThat(admin().get(queuePath()).text("storedMessages")).isEqualTo("0");
    }
  }

  @Test
  void clientAcknowledgesAThousandMessagesAtOnce() throws JMSException {
    try (JMSContext sender = transacted();
        JMSContext jms = factory("").createContext(JMSContext.CLIENT_ACKNOWLEDGE)) {
      Queue queue = queueForMany(jms);
      IntStream.range(0, 1_000).forEach(i -> sender.createProducer().send(queue, "m" + i));
      sender.commit();

      assertThat(next(jms.createConsumer(queue), 1_000)).doesNotHaveDuplicates();
      jms.acknowledge();

      await().until(() -> admin().get(queuePath()).text("storedMessages").equals("0"));
    }
  }

  private Queue queueForMany(JMSContext jms) {
    admin().put(queuePath(), Map.of("maxInFlightMessages", 20_000)).expect(201);
    return jms.createQueue(name);
  }

  @Test
  void browserOfAGroupIsRefusedAndTakesNothing() {
    try (JMSContext jms = connect(null)) {
      Topic topic = topic(jms);
      String group = topicPath() + "/groups/g";
      admin().put(group, Map.of()).expect(201);
      jms.createProducer().send(topic, "event");

      assertThatThrownBy(
              () -> jms.createBrowser(jms.createQueue(group)).getEnumeration().hasMoreElements())
          .hasMessageContaining("Only a queue has browsers");

      assertThat(jms.createConsumer(jms.createQueue(group)).receiveBody(String.class, 60_000))
          .isEqualTo("event");
    }
  }

  @Test
  void senderReachesATemporaryTopicWithoutKnowingItsKind() throws JMSException {
    try (JMSContext jms = connect(null)) {
      Topic topic = jms.createTemporaryTopic();
      JMSConsumer consumer = jms.createConsumer(topic);

      jms.createProducer().send(jms.createQueue(topic.getTopicName()), "reply");

      assertThat(next(consumer)).isEqualTo("reply");
    }
  }

  @Test
  void queueListsItsLinks() {
    try (JMSContext jms = connect("shop")) {
      jms.createConsumer(queue(jms));

      assertThat(admin().get(queuePath() + "/consumers").json().findValuesAsText("name"))
          .containsExactly("shop");
    }
  }
}
