package io.restante.test.amqp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import io.restante.test.fixture.TestDomain;
import io.restante.test.group.RestGroup;
import io.restante.test.harness.TestServer;
import io.restante.test.mailbox.RestMailbox;
import io.restante.test.queue.RestQueue;
import io.restante.test.topic.RestTopic;
import jakarta.jms.CompletionListener;
import jakarta.jms.DeliveryMode;
import jakarta.jms.InvalidDestinationRuntimeException;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.MapMessage;
import jakarta.jms.Message;
import jakarta.jms.ObjectMessage;
import jakarta.jms.Queue;
import jakarta.jms.StreamMessage;
import jakarta.jms.TemporaryQueue;
import jakarta.jms.Topic;
import jakarta.jms.TransactionRolledBackException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.qpid.jms.JmsConnectionFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/** What works and what is refused in Qpid JMS, over each transport. */
@ParameterizedClass
@EnumSource(Jms.Transport.class)
class JmsIT {
  private static final Map<String, ?> QUICK_RETRY =
      Map.of("retryBaseMillis", 1, "retryMaxMillis", 1);

  @Parameter Jms.Transport transport;

  private final TestDomain domain = TestDomain.newDomain();
  private final RestQueue queue = RestQueue.in(domain, QUICK_RETRY);

  @Test
  void priorityAndFairnessKeyAreThoseOfRest() throws JMSException {
    queue.enqueue("plain").expect(201);
    queue.enqueue("rest", Map.of("priority", 6, "fairnessKey", "globex")).expect(201);
    try (JMSContext jms = connect(JMSContext.AUTO_ACKNOWLEDGE)) {
      Queue orders = jms.createQueue(queue.name());
      jms.createProducer()
          .setPriority(7)
          .setProperty("restanteFairnessKey", "acme")
          .send(orders, "urgent");
      assertThat(
              queue
                  .caller()
                  .get(queue.path() + "/subqueues")
                  .json()
                  .findValuesAsText("fairnessKey"))
          .containsExactly("acme", "globex");

      JMSConsumer consumer = jms.createConsumer(orders);
      for (String expected : List.of("7 acme", "6 globex", "4 null")) {
        Message next = Jms.next(consumer);
        assertThat(next.getJMSPriority() + " " + next.getStringProperty("restanteFairnessKey"))
            .isEqualTo(expected);
      }
    }
  }

  @Test
  void commitThatAMailboxRefusesNamesTheMessage() throws JMSException {
    String free = domain.mailbox().path();
    RestMailbox full = domain.mailbox(Map.of("maxPendingCount", 1));
    full.submit("fills").expect(201);
    JmsConnectionFactory withPaths = Jms.factory(transport, domain, TestServer.adminToken());
    withPaths.setQueuePrefix(null);
    try (JMSContext jms = withPaths.createContext(JMSContext.SESSION_TRANSACTED)) {
      Message refused = jms.createTextMessage("refused");
      jms.createProducer()
          .send(jms.createQueue(free), "first")
          .send(jms.createQueue(full.path()), refused)
          .send(jms.createQueue(free), "last");

      assertThatThrownBy(jms::commit).hasMessageContaining(refused.getJMSMessageID());
    }
  }

  @Test
  void eachTypeOfMessageAndPropertyArrivesUnchanged() throws JMSException {
    byte[] large = new byte[200_000];
    new Random(1).nextBytes(large);
    try (JMSContext jms = connect(JMSContext.AUTO_ACKNOWLEDGE)) {
      Queue orders = jms.createQueue(queue.name());
      StreamMessage stream = jms.createStreamMessage();
      stream.writeLong(7);
      stream.writeString("seven");
      jms.createProducer()
          .setPriority(8)
          .setJMSCorrelationID("c1")
          .setJMSType("order")
          .setJMSReplyTo(orders)
          .setProperty("count", 3)
          .setProperty("price", 1.5)
          .setProperty("rush", true)
          .setProperty("JMSXGroupID", "any group")
          .send(orders, "Größe \"😀\"");
      jms.createProducer()
          .setDeliveryMode(DeliveryMode.NON_PERSISTENT)
          .send(orders, large)
          .send(orders, Map.<String, Object>of("n", (short) 2))
          .send(orders, UUID.nameUUIDFromBytes(large))
          .send(orders, stream)
          .send(orders, jms.createMessage());

      JMSConsumer consumer = jms.createConsumer(orders);
      Message text = Jms.next(consumer);
      assertThat(text.getBody(String.class)).isEqualTo("Größe \"😀\"");
      assertThat(
              List.of(
                  text.getJMSPriority(),
                  text.getJMSCorrelationID(),
                  text.getJMSType(),
                  text.getJMSReplyTo(),
                  text.getJMSRedelivered(),
                  text.getJMSDeliveryMode()))
          .containsExactly(8, "c1", "order", orders, false, DeliveryMode.PERSISTENT);
      assertThat(
              List.of(
                  text.getObjectProperty("count"),
                  text.getObjectProperty("price"),
                  text.getObjectProperty("rush"),
                  text.getObjectProperty("JMSXGroupID")))
          .containsExactly(3, 1.5, true, "any group");
      Message bytes = Jms.next(consumer);
      assertThat(bytes.getBody(byte[].class)).isEqualTo(large);
      assertThat(bytes.getJMSDeliveryMode()).isEqualTo(DeliveryMode.NON_PERSISTENT);
      assertThat(((MapMessage) Jms.next(consumer)).getObject("n")).isEqualTo((short) 2);
      assertThat(((ObjectMessage) Jms.next(consumer)).getObject())
          .isEqualTo(UUID.nameUUIDFromBytes(large));
      StreamMessage read = (StreamMessage) Jms.next(consumer);
      assertThat(List.of(read.readObject(), read.readObject())).containsExactly(7L, "seven");
      assertThat(Jms.next(consumer).getBody(Object.class)).isNull();
      assertThat(consumer.receiveNoWait()).isNull();
    }
    assertThat(queue.counter("storedMessages")).as("messages after the close").isZero();
  }

  @Test
  void clientAcknowledgesOrRecoversAndAClosedSessionReleasesItsPrefetch() throws JMSException {
    queue.enqueueAll(List.of("m1", "m2", "m3"));
    try (JMSContext jms = connect(JMSContext.DUPS_OK_ACKNOWLEDGE)) {
      try (JMSContext session = jms.createContext(JMSContext.CLIENT_ACKNOWLEDGE)) {
        JMSConsumer consumer = session.createConsumer(session.createQueue(queue.name()));
        Jms.next(consumer);
        session.recover();
        Message again = Jms.next(consumer);
        assertThat(again.getJMSRedelivered()).isTrue();
        again.acknowledge();
      }
      assertThat(List.of(queue.state("m1"), queue.state("m2"))).containsExactly("ACKED", "READY");

      JMSConsumer consumer = jms.createConsumer(jms.createQueue(queue.name()));
      Message second = Jms.next(consumer);
      assertThat(second.getBody(String.class)).isEqualTo("{\"of\":\"m2\"}");
      assertThat(second.getIntProperty("JMSXDeliveryCount")).isEqualTo(1);
    }
    assertThat(List.of(queue.state("m2"), queue.state("m3"))).containsExactly("ACKED", "READY");
  }

  @Test
  void transactionAcknowledgesAndSendsOrDoesNeither() throws JMSException {
    RestQueue shipping = RestQueue.in(domain, Map.of("maxStoredMessages", 1));
    queue.enqueue("m1").expect(201);
    try (JMSContext jms = connect(JMSContext.SESSION_TRANSACTED)) {
      JMSConsumer consumer = jms.createConsumer(jms.createQueue(queue.name()));
      Queue next = jms.createQueue(shipping.name());

      jms.createProducer().send(next, Jms.nextText(consumer));
      jms.rollback();
      assertThat(Jms.next(consumer).getIntProperty("JMSXDeliveryCount")).isEqualTo(2);

      jms.createProducer().send(next, "one").send(next, "too many");
      assertThatThrownBy(jms::commit).hasCauseInstanceOf(TransactionRolledBackException.class);
      assertThat(shipping.counter("storedMessages")).isZero();

      assertThat(Jms.next(consumer).getIntProperty("JMSXDeliveryCount")).isEqualTo(3);
      jms.createProducer().send(next, "shipped");
      jms.commit();
    }
    assertThat(queue.state("m1")).isEqualTo("ACKED");
    assertThat(shipping.take().payload().asText()).isEqualTo("shipped");
  }

  @Test
  void delayAndTimeToLiveHoldForAsynchronousSends() throws Exception {
    CompletableFuture<Message> sent = new CompletableFuture<>();
    try (JMSContext jms = connect(JMSContext.AUTO_ACKNOWLEDGE)) {
      Queue orders = jms.createQueue(queue.name());
      jms.createProducer().setTimeToLive(1).send(orders, "expired");
      jms.createProducer()
          .setDeliveryDelay(60_000)
          .setTimeToLive(120_000)
          .setAsync(completing(sent))
          .send(orders, "later");
      JsonNode stored =
          queue.inspect(sent.get(20, TimeUnit.SECONDS).getJMSMessageID()).expect(200).json();

      assertThat(stored.path("state").asText()).isEqualTo("SCHEDULED");
      assertThat(
              Duration.between(
                  Instant.parse(stored.path("notBefore").asText()),
                  Instant.parse(stored.path("expiresAt").asText())))
          .isBetween(Duration.ofSeconds(59), Duration.ofSeconds(80));
      JMSConsumer consumer = jms.createConsumer(orders);
      assertThat(consumer.receiveNoWait()).isNull();
      TestServer.advanceClock(Duration.ofSeconds(61));
      assertThat(consumer.receiveBodyNoWait(String.class)).isEqualTo("later");
    } finally {
      TestServer.resetClock();
    }
  }

  @Test
  void replyArrivesInATemporaryQueueOfItsConnection() throws JMSException {
    String path;
    try (JMSContext client = connect(JMSContext.AUTO_ACKNOWLEDGE);
        JMSContext server = connect(JMSContext.AUTO_ACKNOWLEDGE)) {
      TemporaryQueue replies = client.createTemporaryQueue();
      path = "/domains/main/queues/" + replies.getQueueName();
      client.createProducer().setJMSReplyTo(replies).send(client.createQueue(queue.name()), "ping");

      Message request = Jms.next(server.createConsumer(server.createQueue(queue.name())));
      server.createProducer().send(request.getJMSReplyTo(), "pong");

      assertThat(Jms.nextText(client.createConsumer(replies))).isEqualTo("pong");
      assertThat(domain.admin().get(path).expect(200).text())
          .contains("\"maxStoredMessages\":1000,");
    }
    domain.admin().get(path).expect(404);
  }

  @Test
  void subscriptionsAreGroupsAndAPlainConsumerGetsNewEvents() throws JMSException {
    RestTopic topic = RestTopic.in(domain, Map.of());
    topic.publish("before").expect(201);
    try (JMSContext anonymous = connect(JMSContext.SESSION_TRANSACTED);
        JMSContext named = connect(JMSContext.AUTO_ACKNOWLEDGE, "jms.clientID=c")) {
      Topic news = named.createTopic(topic.name());
      named.createDurableConsumer(news, "s").close();
      JMSConsumer shared = anonymous.createSharedDurableConsumer(news, "s");
      JMSConsumer plain = named.createConsumer(news);

      named
          .createProducer()
          .setJMSType("price.changed")
          .setProperty("JMSXGroupID", "lamp")
          .send(news, "12.50");

      assertThat(Jms.nextText(plain)).isEqualTo("12.50");
      assertThat(Jms.nextText(named.createDurableConsumer(news, "s"))).isEqualTo("12.50");
      assertThat(Jms.nextText(shared)).isEqualTo("12.50");
      anonymous.commit();
    }
    JsonNode event = topic.read(2).expect(200).json();
    assertThat(List.of(event.path("type").asText(), event.path("key").asText()))
        .containsExactly("price.changed", "lamp");
    for (String group : List.of("s", "c.s")) {
      assertThat(RestGroup.named(topic, group).get().expect(200).json().path("checkpoint").asLong())
          .as(group)
          .isEqualTo(2);
    }
  }

  @Test
  void missingDestinationIsRefused() {
    try (JMSContext jms = connect(JMSContext.AUTO_ACKNOWLEDGE, "jms.clientID=c")) {
      assertThatThrownBy(() -> jms.createConsumer(jms.createQueue("absent")))
          .isInstanceOf(InvalidDestinationRuntimeException.class)
          .hasMessageContaining("absent\"");
      assertThatThrownBy(() -> jms.createProducer().send(jms.createQueue("absent"), "x"))
          .isInstanceOf(InvalidDestinationRuntimeException.class)
          .hasMessageContaining("absent\"");
    }
  }

  private JMSContext connect(int mode, String... options) {
    return Jms.factory(transport, domain, TestServer.adminToken(), options).createContext(mode);
  }

  private static CompletionListener completing(CompletableFuture<Message> sent) {
    return new CompletionListener() {
      @Override
      public void onCompletion(Message message) {
        sent.complete(message);
      }

      @Override
      public void onException(Message message, Exception failure) {
        sent.completeExceptionally(failure);
      }
    };
  }
}
