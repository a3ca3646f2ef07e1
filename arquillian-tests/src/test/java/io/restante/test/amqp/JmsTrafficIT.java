package io.restante.test.amqp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.Dispatch;
import io.restante.test.harness.TestServer;
import io.restante.test.queue.RestQueue;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.JMSRuntimeException;
import jakarta.jms.JMSSecurityRuntimeException;
import jakarta.jms.MapMessage;
import jakarta.jms.Message;
import jakarta.jms.Queue;
import jakarta.jms.ResourceAllocationRuntimeException;
import jakarta.jms.Topic;
import jakarta.jms.TransactionRolledBackException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Qpid JMS while queues, tokens and grants change, and with many messages. */
@Tag("slow")
class JmsTrafficIT {
  private final TestDomain domain = TestDomain.newDomain();

  @Test
  void fullQueueRefusesAndAPausedOneDeliversAfterItsResume() throws JMSException {
    RestQueue queue = RestQueue.in(domain, Map.of("maxStoredMessages", 1));
    try (JMSContext jms = Jms.connect(domain, JMSContext.AUTO_ACKNOWLEDGE)) {
      Queue orders = jms.createQueue(queue.name());
      JMSConsumer consumer = jms.createConsumer(orders);
      queue.pause().expect(200);

      jms.createProducer().send(orders, "first");
      assertThatThrownBy(() -> jms.createProducer().send(orders, "second"))
          .isInstanceOf(ResourceAllocationRuntimeException.class);
      assertThat(consumer.receiveNoWait()).isNull();
      queue.resume().expect(200);

      assertThat(Jms.nextText(consumer)).isEqualTo("first");
      jms.createProducer().send(orders, "second");
      assertThat(Jms.nextText(consumer)).isEqualTo("second");
    }
  }

  @Test
  void listenerThatAlwaysThrowsGetsItsMessageParked() {
    RestQueue queue = RestQueue.in(domain, Map.of("maxAttempts", 2, "retryBaseMillis", 1));
    queue.enqueue("m1").expect(201);
    try (JMSContext jms = Jms.connect(domain, JMSContext.AUTO_ACKNOWLEDGE)) {
      jms.createConsumer(jms.createQueue(queue.name()))
          .setMessageListener(
              message -> {
                throw new IllegalStateException("broken");
              });

      await().until(() -> queue.counter("deadLetterMessages") == 1);
    }
    assertThat(queue.inspect("m1").text("reason")).isEqualTo("RELEASED");
  }

  @Test
  void transactionWithTooManyMessagesRollsBack() {
    RestQueue queue = RestQueue.in(domain, Map.of());
    try (JMSContext jms = Jms.connect(domain, JMSContext.SESSION_TRANSACTED)) {
      Queue orders = jms.createQueue(queue.name());
      IntStream.range(0, 10_001).forEach(i -> jms.createProducer().send(orders, "m" + i));
      assertThatThrownBy(jms::commit).hasCauseInstanceOf(TransactionRolledBackException.class);

      IntStream.range(0, 100).forEach(i -> jms.createProducer().send(orders, "m" + i));
      jms.commit();
    }
    assertThat(queue.counter("storedMessages")).isEqualTo(100);
  }

  @Test
  void orderOfEachKeyHoldsWithFourConsumers() {
    RestQueue queue = RestQueue.in(domain, Map.of("ordering", "STRICT_PER_KEY"));
    Map<Integer, List<Integer>> handled = new ConcurrentHashMap<>();
    try (JMSContext jms =
        Jms.connect(domain, JMSContext.AUTO_ACKNOWLEDGE, "jms.forceAsyncSend=true")) {
      Queue orders = jms.createQueue(queue.name());
      List<JMSContext> consumers =
          Stream.generate(() -> Jms.connect(domain, JMSContext.AUTO_ACKNOWLEDGE)).limit(4).toList();
      for (JMSContext consumer : consumers) {
        consumer
            .createConsumer(orders)
            .setMessageListener(
                message -> {
                  int number = number(message);
                  handled
                      .computeIfAbsent(number % 8, key -> new CopyOnWriteArrayList<>())
                      .add(number);
                });
      }
      IntStream.range(0, 240)
          .forEach(
              i ->
                  jms.createProducer()
                      .setProperty("JMSXGroupID", "k" + i % 8)
                      .send(orders, Integer.toString(i)));

      await().until(() -> handled.values().stream().mapToInt(List::size).sum() == 240);
      consumers.forEach(JMSContext::close);
    }
    assertThat(handled.values())
        .hasSize(8)
        .allSatisfy(numbers -> assertThat(numbers).isSorted().doesNotHaveDuplicates());
  }

  /** While the consumer is fast, its link leases more than its credit. */
  @Test
  void consumerThatPausesKeepsOnlyItsPrefetchAndGetsTheRestInOrder() throws JMSException {
    RestQueue queue = RestQueue.in(domain, Map.of());
    int messages = 1_500;
    try (JMSContext jms =
        Jms.connect(
            domain,
            JMSContext.AUTO_ACKNOWLEDGE,
            "jms.forceAsyncSend=true",
            "jms.prefetchPolicy.all=16")) {
      Queue orders = jms.createQueue(queue.name());
      IntStream.range(0, messages).forEach(i -> jms.createProducer().send(orders, "" + i));
      await().until(() -> queue.counter("storedMessages") == messages);

      JMSConsumer consumer = jms.createConsumer(orders);
      for (int i = 0; i < messages; i++) {
        Message message = Jms.next(consumer);
        assertThat(number(message)).isEqualTo(i);
        assertThat(message.getJMSRedelivered()).isFalse();
        if (i % 300 == 250) {
          int left = messages - i - 1;
          await()
              .until(
                  () ->
                      queue.counter("storedMessages") == left
                          && queue.counter("inFlightMessages") <= 16);
        }
      }
    }
  }

  /** More than the memory of a connection, in both directions. */
  @ParameterizedTest
  @EnumSource(Jms.Transport.class)
  void streamOfLargeMessagesArrivesWholeAndInOrder(Jms.Transport transport) throws JMSException {
    RestQueue queue = RestQueue.in(domain, Map.of("payloadLimitBytes", 1 << 20));
    try (JMSContext jms =
        Jms.factory(transport, domain, TestServer.adminToken(), "jms.forceAsyncSend=true")
            .createContext()) {
      Queue orders = jms.createQueue(queue.name());
      IntStream.range(0, 12).forEach(i -> jms.createProducer().send(orders, body(i)));
      await().until(() -> queue.counter("storedMessages") == 12);

      JMSConsumer consumer = jms.createConsumer(orders);
      for (int i = 0; i < 12; i++) {
        assertThat(Arrays.equals(Jms.next(consumer).getBody(byte[].class), body(i)))
            .as("message %d", i)
            .isTrue();
      }
    }
  }

  @Test
  void protectedPartsNeedTheirGrants() throws JMSException {
    RestQueue queue =
        RestQueue.in(
            domain,
            Map.of("protected", Map.of("fields", List.of("/card"), "headers", List.of("secret"))));
    String trusted = domain.principalWith("admin", "protected:read", "protected:write").token();
    Map<String, Object> order = Map.of("card", "4711", "item", "lamp");
    try (JMSContext plain = Jms.connect(domain, JMSContext.AUTO_ACKNOWLEDGE);
        JMSContext privileged = Jms.factory(Jms.Transport.TCP, domain, trusted).createContext()) {
      Queue orders = plain.createQueue(queue.name());
      assertThatThrownBy(() -> plain.createProducer().send(orders, order))
          .isInstanceOf(JMSSecurityRuntimeException.class);
      assertThatThrownBy(
              () ->
                  plain
                      .createProducer()
                      .setProperty("secret", "x".repeat(2_000))
                      .send(orders, Map.of()))
          .isInstanceOf(JMSSecurityRuntimeException.class);
      assertThatThrownBy(() -> privileged.createProducer().send(orders, "{\"card\":1}"))
          .hasMessageContaining("must be JSON");
      privileged
          .createProducer()
          .setProperty("secret", "4711")
          .setProperty("count", 3)
          .send(orders, order)
          .send(orders, order);

      assertThatThrownBy(() -> plain.createConsumer(orders))
          .isInstanceOf(JMSSecurityRuntimeException.class)
          .hasMessageContaining("protected:read");
      JMSConsumer consumer =
          plain.createConsumer(plain.createQueue(queue.name() + "?complete=false"));
      Message redacted = Jms.next(consumer);
      assertThat(redacted.getBody(String.class)).isEqualTo("{\"item\":\"lamp\"}");
      assertThat(redacted.propertyExists("secret")).isFalse();
      assertThat(redacted.getObjectProperty("count")).isEqualTo(3);
      consumer.close();
      Message whole = Jms.next(privileged.createConsumer(orders));
      assertThat(List.of(((MapMessage) whole).getString("card"), whole.getStringProperty("secret")))
          .containsOnly("4711");
    }
  }

  @Test
  void subscriberWithoutTheGrantGetsNoEventUnlessItAcceptsRedactedOnes() throws JMSException {
    String path = "/domains/" + domain.domain() + "/topics/payments";
    domain.admin().put(path, Map.of()).expect(201);
    String trusted = domain.principalWith("admin", "protected:write").token();
    try (JMSContext jms = Jms.connect(domain, JMSContext.AUTO_ACKNOWLEDGE);
        JMSContext shop = Jms.factory(Jms.Transport.TCP, domain, trusted).createContext()) {
      Topic topic = jms.createTopic("payments");
      Topic redacted = jms.createTopic("payments?complete=false");
      JMSConsumer earlier = jms.createConsumer(topic);
      domain.admin().put(path, Map.of("protected", Map.of("fields", List.of("/card")))).expect(200);
      assertThatThrownBy(() -> jms.createConsumer(topic)).hasMessageContaining("protected:read");
      assertThatThrownBy(() -> jms.createSharedDurableConsumer(topic, "billing"))
          .hasMessageContaining("protected:read");
      List<JMSConsumer> willing =
          List.of(
              jms.createConsumer(redacted), jms.createSharedDurableConsumer(redacted, "counting"));

      shop.createProducer().send(topic, Map.<String, Object>of("card", "4711"));

      for (JMSConsumer consumer : willing) {
        assertThat(Jms.nextText(consumer)).isEqualTo("{}");
      }
      await()
          .untilAsserted(
              () ->
                  assertThatThrownBy(() -> assertThat(earlier.receiveNoWait()).isNull())
                      .isInstanceOf(JMSRuntimeException.class));
    }
  }

  @Test
  void pausedInstallationStoresButDeliversNothing() throws JMSException {
    RestQueue queue = RestQueue.in(domain, Map.of());
    try (JMSContext jms = Jms.connect(domain, JMSContext.AUTO_ACKNOWLEDGE)) {
      Queue orders = jms.createQueue(queue.name());
      JMSConsumer consumer = jms.createConsumer(orders);
      Dispatch.pause(domain.admin());
      try {
        jms.createProducer().send(orders, "kept");
        assertThat(consumer.receiveNoWait()).isNull();
      } finally {
        Dispatch.resume(domain.admin());
      }
      assertThat(Jms.nextText(consumer)).isEqualTo("kept");
    }
  }

  private static byte[] body(int seed) {
    byte[] body = new byte[900_000];
    new Random(seed).nextBytes(body);
    return body;
  }

  private static int number(Message message) {
    try {
      return Integer.parseInt(message.getBody(String.class));
    } catch (JMSException e) {
      throw new IllegalStateException(e);
    }
  }
}
