package io.restante.test.jms;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.restante.test.fixture.TestDomain;
import jakarta.annotation.Resource;
import jakarta.jms.Connection;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.InvalidDestinationRuntimeException;
import jakarta.jms.InvalidSelectorException;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.JMSRuntimeException;
import jakarta.jms.JMSSecurityException;
import jakarta.jms.JMSSecurityRuntimeException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.Queue;
import jakarta.jms.QueueConnectionFactory;
import jakarta.jms.Session;
import jakarta.jms.TemporaryQueue;
import jakarta.jms.TopicConnectionFactory;
import jakarta.jms.XAConnectionFactory;
import jakarta.transaction.Status;
import jakarta.transaction.SystemException;
import jakarta.transaction.UserTransaction;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.assertj.core.api.ThrowableAssert;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.junit5.ArquillianExtension;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The connection factory of the adapter: its transactions, and the rules of the container. */
@ExtendWith(ArquillianExtension.class)
class ConnectionsIT {
  private static final long WAIT = 20_000;

  private final String name = TestDomain.unique("jms");

  @Resource(lookup = "java:/restante/ConnectionFactory")
  private ConnectionFactory factory;

  @Resource(lookup = "java:/JmsXA")
  private ConnectionFactory artemis;

  @Resource private UserTransaction transaction;

  @Deployment
  static WebArchive deployment() {
    return Inside.archive(ConnectionsIT.class, SixMessages.class);
  }

  @AfterEach
  void endTransaction() throws SystemException {
    if (transaction != null && transaction.getStatus() != Status.STATUS_NO_TRANSACTION) {
      transaction.rollback();
    }
  }

  @Test
  void sendsOfATransactionAppearWithItsCommitAndInTheirOrder() throws Exception {
    List<String> texts = IntStream.range(0, 250).mapToObj(i -> "m" + i).toList();
    transaction.begin();
    send("undone");
    transaction.rollback();
    transaction.begin();
    transaction.setRollbackOnly();
    send("marked");
    transaction.rollback();
    transaction.begin();
    texts.forEach(this::send);
    assertThat(stored()).isZero();
    transaction.commit();

    awaitStored(250);
    transaction.begin();
    try (JMSContext jms = factory.createContext()) {
      JMSConsumer consumer = jms.createConsumer(jms.createQueue(name));
      texts.forEach(text -> assertThat(consumer.receiveBody(String.class, WAIT)).isEqualTo(text));
      assertThat(consumer.receiveNoWait()).isNull();
    }
    transaction.commit();
    awaitStored(0);
  }

  @Test
  void sendAfterATimeoutFailsAndIsNotStored() throws Exception {
    send("before");
    transaction.setTransactionTimeout(1);
    transaction.begin();
    transaction.setTransactionTimeout(0);
    await().pollInSameThread().until(() -> transaction.getStatus() == Status.STATUS_ROLLEDBACK);

    assertThatThrownBy(() -> send("late")).hasMessageContaining("timed out");

    assertThat(stored()).isOne();
  }

  @Test
  void sendBeyondALimitFailsAtOnceAndLeavesTheTransactionUsable() throws Exception {
    transaction.begin();
    assertThatThrownBy(() -> send("x".repeat(1 << 20))).hasMessageContaining("payloadLimitBytes");
    send("small");
    transaction.commit();

    assertThat(stored()).isOne();
  }

  @Test
  void principalNeedsItsGrants() {
    String id = TestDomain.newDomain(Inside.admin()).principal().id();
    try (JMSContext jms =
        factory.createContext(Inside.admin().get("/principals/" + id).text("name"), "ignored")) {
      assertThatThrownBy(() -> jms.createProducer().send(jms.createQueue(name), "text"))
          .isInstanceOf(JMSSecurityRuntimeException.class)
          .hasMessageContaining("queue:enqueue");
    }
    assertThatThrownBy(() -> factory.createContext("missing", ""))
        .isInstanceOf(JMSSecurityRuntimeException.class)
        .hasMessageContaining("No principal has the name");
    assertThatThrownBy(() -> factory.createConnection("missing", ""))
        .isInstanceOf(JMSSecurityException.class);
  }

  @Test
  void consumerOfAWildcardIsRefused() {
    try (JMSContext jms = factory.createContext()) {
      assertThatThrownBy(() -> jms.createConsumer(jms.createTopic(name + ".#")))
          .hasMessageContaining("no wildcards");
      assertThatThrownBy(() -> jms.createSharedDurableConsumer(jms.createTopic("*." + name), name))
          .hasMessageContaining("no wildcards");
    }
  }

  @Test
  void nameThatOnlyArtemisReadsIsRefused() {
    Map<String, String> causes =
        Map.of("prices::" + name, "address::queue", name + "?consumer-priority=5", "parameters");
    try (JMSContext jms = factory.createContext()) {
      causes.forEach(
          (text, cause) -> {
            Queue queue = jms.createQueue(text);
            assertThatThrownBy(() -> jms.createConsumer(queue)).hasMessageContaining(cause);
            assertThatThrownBy(() -> jms.createProducer().send(queue, "lost"))
                .hasMessageContaining(cause);
          });
    }
  }

  @Test
  void producerCanUseTheDestinationOfAConsumerThatAcceptsRedactedMessages() {
    try (JMSContext jms = factory.createContext()) {
      Queue queue = jms.createQueue(name + "?complete=false");

      jms.createProducer().send(queue, "same queue");

      assertThat(jms.createConsumer(queue).receiveBody(String.class, WAIT)).isEqualTo("same queue");
    }
  }

  @Test
  void modeReadsBackAndAWrongModeOrSelectorIsRefused() throws JMSException {
    try (JMSContext jms = factory.createContext(JMSContext.DUPS_OK_ACKNOWLEDGE);
        Connection connection = factory.createConnection()) {
      assertThat(jms.getSessionMode()).isEqualTo(JMSContext.DUPS_OK_ACKNOWLEDGE);
      assertThatThrownBy(() -> factory.createContext(-1)).hasMessageContaining("no session mode");
      assertThatThrownBy(() -> connection.createSession(-1)).isInstanceOf(JMSException.class);
      Session session = connection.createSession(false, Session.DUPS_OK_ACKNOWLEDGE);
      assertThat(session.getAcknowledgeMode()).isEqualTo(Session.DUPS_OK_ACKNOWLEDGE);
      assertThatThrownBy(() -> session.createConsumer(session.createQueue(name), "TRUE = 0"))
          .isInstanceOf(InvalidSelectorException.class);
    }
  }

  @Test
  @Tag("slow")
  void messageStaysUntilTheClientAcknowledgesIt() throws JMSException {
    send("order");
    try (JMSContext jms = factory.createContext(JMSContext.CLIENT_ACKNOWLEDGE)) {
      assertThat(jms.createConsumer(jms.createQueue(name)).receive(WAIT)).isNotNull();
    }
    assertThat(stored()).isOne();

    try (JMSContext jms = factory.createContext(JMSContext.CLIENT_ACKNOWLEDGE)) {
      Message again = jms.createConsumer(jms.createQueue(name)).receive(WAIT);
      assertThat(again.getJMSRedelivered()).isTrue();
      again.acknowledge();
    }
    awaitStored(0);
  }

  @Test
  @Tag("slow")
  void laterTransactionAcknowledgesInPlaceOfTheClient() throws Exception {
    send("order");
    try (JMSContext jms = factory.createContext(JMSContext.CLIENT_ACKNOWLEDGE)) {
      JMSConsumer consumer = jms.createConsumer(jms.createQueue(name));
      transaction.begin();
      consumer.receive(WAIT).acknowledge();
      transaction.rollback();
      transaction.begin();
      assertThat(consumer.receive(WAIT).getJMSRedelivered()).isTrue();
      transaction.commit();
    }

    awaitStored(0);
  }

  @Test
  void individualAcknowledgementOfArtemisIsRefused() {
    assertThatThrownBy(() -> factory.createContext(101).close())
        .hasMessageContaining("CLIENT_ACKNOWLEDGE");
  }

  @Test
  void replyComesThroughATemporaryQueueThatEndsWithItsConnection() throws JMSException {
    String temporary;
    try (JMSContext asker = factory.createContext();
        JMSContext worker = factory.createContext()) {
      TemporaryQueue replies = asker.createTemporaryQueue();
      temporary = replies.getQueueName();
      asker.createProducer().setJMSReplyTo(replies).send(asker.createQueue(name), "question");
      Message question = worker.createConsumer(worker.createQueue(name)).receive(WAIT);
      worker.createProducer().send(question.getJMSReplyTo(), "answer");

      assertThatThrownBy(() -> worker.createConsumer(replies))
          .isInstanceOf(InvalidDestinationRuntimeException.class);
      assertThat(asker.createConsumer(replies).receiveBody(String.class, WAIT)).isEqualTo("answer");
    }

    Inside.admin().get("/domains/main/queues/" + temporary).expect(404);
  }

  @Test
  void closeEndsAReceiveThatWaits() throws Exception {
    JMSContext jms = factory.createContext();
    JMSConsumer consumer = jms.createConsumer(jms.createQueue(name));
    FutureTask<Message> receive = new FutureTask<>(consumer::receive);
    Thread receiver = new Thread(receive);
    receiver.start();
    await().until(() -> receiver.getState() == Thread.State.TIMED_WAITING);

    jms.close();

    assertThat(receive.get(WAIT, TimeUnit.MILLISECONDS)).isNull();
  }

  @Test
  void modeSessionTransactedIsRefusedOutsideATransactionAsOnArtemis() throws JMSException {
    for (ConnectionFactory provider : List.of(artemis, factory)) {
      String remedy = provider.equals(factory) ? "LocalConnectionFactory" : "Invalid Session Mode";
      try (Connection connection = provider.createConnection()) {
        assertThatThrownBy(() -> connection.createSession(true, Session.SESSION_TRANSACTED))
            .hasStackTraceContaining(remedy);
        assertThatThrownBy(() -> connection.createSession(Session.SESSION_TRANSACTED))
            .hasStackTraceContaining(remedy);
        assertThatThrownBy(() -> connection.createSession(true, Session.CLIENT_ACKNOWLEDGE))
            .isInstanceOfAny(JMSException.class, JMSRuntimeException.class);
      }
      assertThatThrownBy(() -> provider.createContext(JMSContext.SESSION_TRANSACTED).close())
          .hasStackTraceContaining(remedy);
    }
  }

  @Test
  @Tag("slow")
  void transactedFlagBesideAutoAcknowledgeIsIgnoredAsOnArtemis() throws JMSException {
    for (ConnectionFactory provider : List.of(artemis, factory)) {
      try (Connection connection = provider.createConnection()) {
        connection.start();
        Queue queue;
        try (Session session = connection.createSession(true, Session.AUTO_ACKNOWLEDGE)) {
          assertThat(session.getTransacted()).isFalse();
          queue = session.createTemporaryQueue();
          session.createProducer(queue).send(session.createTextMessage("first"));
          assertThat(session.createConsumer(queue).receive(WAIT)).isNotNull();
          assertThatThrownBy(session::rollback).isInstanceOf(JMSException.class);
          session.createProducer(queue).send(session.createTextMessage("second"));
        }
        try (Session session = connection.createSession()) {
          assertThat(session.createConsumer(queue).receive(WAIT).getBody(String.class))
              .isEqualTo("second");
        }
      }
    }
  }

  @Test
  void containerIgnoresTheModeAndRefusesWhatTheSpecificationForbids() throws JMSException {
    assertThat(factory)
        .isInstanceOf(QueueConnectionFactory.class)
        .isInstanceOf(TopicConnectionFactory.class)
        .isNotInstanceOf(XAConnectionFactory.class);
    try (Connection connection = factory.createConnection()) {
      Session session = connection.createSession(true, Session.AUTO_ACKNOWLEDGE);
      MessageConsumer consumer = session.createConsumer(session.createQueue(name));
      session.createProducer(session.createQueue(name)).send(session.createMessage());

      assertThat(stored()).isOne();
      List<ThrowableAssert.ThrowingCallable> forbidden =
          List.of(
              connection::createSession,
              connection::stop,
              session::commit,
              () -> connection.setClientID("mine"),
              () -> connection.setExceptionListener(failure -> {}),
              () -> consumer.setMessageListener(message -> {}));
      forbidden.forEach(
          call -> assertThatThrownBy(call).isInstanceOf(jakarta.jms.IllegalStateException.class));
    }
  }

  @Test
  @Tag("slow")
  void receivedKeyReplacesNothingUnlessItIsSetAgain() throws JMSException {
    String key = "restanteReplaceKey";
    try (JMSContext jms = factory.createContext()) {
      JMSConsumer consumer = jms.createConsumer(jms.createQueue(name));
      for (String text : List.of("1", "2", "3")) {
        jms.createProducer().setProperty(key, "lamp").send(jms.createQueue(name), text);
        Message received = consumer.receive(WAIT);
        jms.createProducer().send(jms.createQueue(name + "-first"), received);
        jms.createProducer().send(jms.createQueue(name + "-second"), received);
        assertThat(received.getStringProperty(key)).isEqualTo("lamp");
        received.clearProperties();
        received.setStringProperty(key, "lamp");
        jms.createProducer().send(jms.createQueue(name + "-again"), received);
      }
    }

    assertThat(Inside.stored(name + "-first")).isEqualTo(3);
    assertThat(Inside.stored(name + "-second")).isEqualTo(3);
    assertThat(Inside.stored(name + "-again")).isOne();
  }

  @Test
  void restShowsEachTypeOfMessage() throws JMSException {
    try (JMSContext jms = factory.createContext()) {
      SixMessages.send(jms, jms.createQueue(name));
    }

    JsonNode deliveries =
        Inside.admin()
            .post("/domains/main/queues/" + name + "/receive", Map.of("maxMessages", 6))
            .json()
            .path("deliveries");
    assertThat(deliveries.findValues("payload"))
        .extracting(payload -> payload.toString().replaceFirst("rO0AB.*", "object"))
        .containsExactly("\"Grüße\"", "\"AQI=\"", "{\"size\":4}", "[7]", "\"object", "null");
  }

  private void send(String text) {
    try (JMSContext jms = factory.createContext()) {
      jms.createProducer().send(jms.createQueue(name), text);
    }
  }

  /** The counters follow the commit of an application. */
  private void awaitStored(long messages) {
    await().pollInSameThread().untilAsserted(() -> assertThat(stored()).isEqualTo(messages));
  }

  private long stored() {
    return Inside.stored(name);
  }
}
