package io.restante.test.jms;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.micrometer.common.KeyValue;
import io.micrometer.observation.Observation;
import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.InsideServer;
import jakarta.annotation.Resource;
import jakarta.jms.Connection;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.QueueConnection;
import jakarta.jms.QueueConnectionFactory;
import jakarta.jms.Session;
import jakarta.jms.TopicConnection;
import jakarta.jms.TopicConnectionFactory;
import jakarta.jms.TransactionRolledBackRuntimeException;
import jakarta.transaction.Status;
import jakarta.transaction.SystemException;
import jakarta.transaction.UserTransaction;
import java.io.File;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import javax.naming.InitialContext;
import org.apache.commons.logging.LogFactory;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.junit5.ArquillianExtension;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.beans.BeansException;
import org.springframework.context.Lifecycle;
import org.springframework.core.SpringVersion;
import org.springframework.jms.listener.DefaultMessageListenerContainer;
import org.springframework.jms.listener.SessionAwareMessageListener;
import org.springframework.transaction.TransactionStatus;

/** The factory whose sessions follow their mode, and not the transaction of the thread. */
@ExtendWith(ArquillianExtension.class)
@Tag("slow")
class LocalTransactionsIT {
  private static final long WAIT = 20_000;

  private final String orders = TestDomain.unique("orders");
  private final String replies = TestDomain.unique("replies");

  @Resource(lookup = "java:/restante/LocalConnectionFactory")
  private ConnectionFactory factory;

  @Resource private UserTransaction transaction;

  @Deployment
  static WebArchive deployment() {
    return Inside.archive(LocalTransactionsIT.class, DefinedFactories.class)
        .setManifest(new StringAsset("Dependencies: io.restante.jms\n"))
        .addAsLibraries(
            Stream.of(
                    DefaultMessageListenerContainer.class,
                    SpringVersion.class,
                    BeansException.class,
                    Lifecycle.class,
                    TransactionStatus.class,
                    LogFactory.class,
                    Observation.class,
                    KeyValue.class)
                .map(InsideServer::jarOf)
                .toArray(File[]::new));
  }

  @Test
  void sendsAndReceivesTakeEffectTogether() throws JMSException {
    send("order");
    try (JMSContext jms = factory.createContext(JMSContext.SESSION_TRANSACTED)) {
      assertThat(jms.getTransacted()).isTrue();
      step(jms, "rolled back").acknowledge();
      assertThat(Inside.stored(replies)).isZero();
      jms.rollback();
      step(jms, "closed");
    }
    try (JMSContext jms = factory.createContext(JMSContext.SESSION_TRANSACTED)) {
      assertThat(step(jms, "committed").getIntProperty("JMSXDeliveryCount")).isEqualTo(3);
      jms.commit();
    }

    assertOnlyReply("committed");
  }

  @Test
  void clientAcknowledgesAllThatItHasReceived() throws JMSException {
    send("first");
    send("second");
    try (JMSContext jms = factory.createContext(JMSContext.CLIENT_ACKNOWLEDGE)) {
      step(jms, "at once");
      jms.recover();
      JMSConsumer consumer = jms.createConsumer(jms.createQueue(orders));
      Message first = consumer.receive(WAIT);
      assertThat(first.getJMSRedelivered()).isTrue();
      assertThat(consumer.receiveBody(String.class, WAIT)).isEqualTo("second");
      first.acknowledge();
    }

    assertOnlyReply("at once");
  }

  @Test
  void transactionOfTheThreadHasNoEffect() throws Exception {
    transaction.begin();
    try (JMSContext jms = factory.createContext(JMSContext.SESSION_TRANSACTED)) {
      send("order");
      step(jms, "reply");
      jms.commit();
      assertThat(transaction.getStatus()).isEqualTo(Status.STATUS_ACTIVE);
    } finally {
      transaction.rollback();
    }

    assertOnlyReply("reply");
  }

  @Test
  void forgottenTransactionTimesOut() throws Exception {
    send("order");
    try (JMSContext slow = factory.createContext(JMSContext.SESSION_TRANSACTED);
        JMSContext other = factory.createContext(JMSContext.SESSION_TRANSACTED)) {
      receiveWithShortTimeout(slow);
      step(other, "undone");
      other.rollback();

      assertThatThrownBy(() -> step(slow, "late"))
          .isInstanceOf(TransactionRolledBackRuntimeException.class)
          .hasMessageContaining("timed out");
      assertThatThrownBy(slow::commit)
          .isInstanceOf(TransactionRolledBackRuntimeException.class)
          .hasMessageContaining("timed out");
      step(slow, "next");
      slow.commit();
    }
    assertOnlyReply("next");
  }

  @Test
  void clientThatHasNotAcknowledgedInTimeKeepsReceiving() throws Exception {
    send("order");
    try (JMSContext jms = factory.createContext(JMSContext.CLIENT_ACKNOWLEDGE)) {
      receiveWithShortTimeout(jms);

      Message again = step(jms, "reply");

      assertThat(again.getIntProperty("JMSXDeliveryCount")).isEqualTo(2);
      again.acknowledge();
    }
    assertOnlyReply("reply");
  }

  @Test
  void fullTargetFailsTheWholeCommit() {
    Inside.admin()
        .put("/domains/main/queues/" + replies, Map.of("maxStoredMessages", 1))
        .expect(201);
    send("order");
    try (JMSContext jms = factory.createContext(JMSContext.SESSION_TRANSACTED)) {
      step(jms, "one");
      jms.createProducer().send(jms.createQueue(replies), "two");

      assertThatThrownBy(jms::commit)
          .isInstanceOf(TransactionRolledBackRuntimeException.class)
          .hasMessageContaining(replies);
      step(jms, "fits");
      jms.commit();
    }
    assertOnlyReply("fits");
  }

  @Test
  void receiveWaitsUntilItsConnectionIsStarted() throws Exception {
    send("order");
    try (Connection connection = factory.createConnection()) {
      connection.start();
      connection.stop();
      Session session = connection.createSession(false, 0);
      MessageConsumer consumer = session.createConsumer(session.createQueue(orders));
      assertThat(consumer.receive(100)).isNull();
      FutureTask<Message> receive = new FutureTask<>(consumer::receive);
      Thread receiver = new Thread(receive);
      receiver.start();
      await().until(() -> receiver.getState() == Thread.State.TIMED_WAITING);

      connection.start();

      assertThat(receive.get(WAIT, TimeUnit.MILLISECONDS).getBody(String.class)).isEqualTo("order");
      assertThat(Inside.stored(orders)).isZero();
    }
  }

  @Test
  void listenerOfSpringGetsItsMessageAgainAfterAnException() {
    SessionAwareMessageListener<Message> failsOnce =
        (message, session) -> {
          int attempt = message.getIntProperty("JMSXDeliveryCount");
          session
              .createProducer(session.createQueue(replies))
              .send(session.createTextMessage("attempt " + attempt));
          if (attempt == 1) {
            throw new IllegalStateException();
          }
        };
    DefaultMessageListenerContainer container = new DefaultMessageListenerContainer();
    container.setConnectionFactory(factory);
    container.setClientId(orders);
    container.setDestinationName(orders);
    container.setSessionTransacted(true);
    container.setConcurrentConsumers(3);
    container.setMessageListener(failsOnce);
    container.setErrorHandler(expected -> {});
    container.afterPropertiesSet();
    container.start();
    try {
      send("order");
      assertOnlyReply("attempt 2");
    } finally {
      container.stop();
      container.shutdown();
    }
  }

  @Test
  @SuppressWarnings("BanJNDI") // The names are constants.
  void definitionsMayHaveTheEarlierInterfaces() throws Exception {
    QueueConnectionFactory queues = InitialContext.doLookup("java:app/jms/queues");
    TopicConnectionFactory topics = InitialContext.doLookup("java:app/jms/topics");
    try (QueueConnection local = queues.createQueueConnection();
        TopicConnection usual = topics.createTopicConnection()) {
      assertThat(local.createQueueSession(true, 0).getTransacted()).isTrue();
      assertThat(usual.getClientID()).isEqualTo("defined");
    }
  }

  private void receiveWithShortTimeout(JMSContext jms) throws SystemException {
    transaction.setTransactionTimeout(3);
    try {
      assertThat(jms.createConsumer(jms.createQueue(orders)).receive(WAIT)).isNotNull();
    } finally {
      transaction.setTransactionTimeout(0);
    }
  }

  private void send(String text) {
    try (JMSContext jms = factory.createContext()) {
      jms.createProducer().send(jms.createQueue(orders), text);
    }
  }

  /** Receives an order, and replies. */
  private Message step(JMSContext jms, String reply) {
    try (JMSConsumer consumer = jms.createConsumer(jms.createQueue(orders))) {
      Message order = consumer.receive(WAIT);
      assertThat(order).isNotNull();
      jms.createProducer().send(jms.createQueue(replies), reply);
      return order;
    }
  }

  private void assertOnlyReply(String text) {
    try (JMSContext jms = factory.createContext()) {
      JMSConsumer consumer = jms.createConsumer(jms.createQueue(replies));
      assertThat(consumer.receiveBody(String.class, WAIT)).isEqualTo(text);
      assertThat(consumer.receiveNoWait()).isNull();
    }
    await().pollInSameThread().until(() -> Inside.stored(orders) == 0);
  }
}
