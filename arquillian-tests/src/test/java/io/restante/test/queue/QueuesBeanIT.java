package io.restante.test.queue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.restante.access.Caller;
import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import io.restante.error.ValidationFailedException;
import io.restante.queue.Delivery;
import io.restante.queue.DeliverySettlement;
import io.restante.queue.EnqueueReceipt;
import io.restante.queue.MessageState;
import io.restante.queue.OutgoingMessage;
import io.restante.queue.QueueAddress;
import io.restante.queue.QueueBacklog;
import io.restante.queue.Queues;
import io.restante.queue.ReceiveRequest;
import io.restante.queue.Settlement;
import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.InsideServer;
import jakarta.annotation.Resource;
import jakarta.ejb.EJB;
import jakarta.transaction.Status;
import jakarta.transaction.UserTransaction;
import java.io.IOException;
import java.io.InputStream;
import java.sql.Connection;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.UUID;
import javax.sql.DataSource;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.junit5.ArquillianExtension;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The session bean for queues, in transactions of an application on the same server. */
@ExtendWith(ArquillianExtension.class)
class QueuesBeanIT {
  private static final String RESOURCE = "queue-fixture.properties";
  private static final Duration LEASE = Duration.ofMinutes(5);

  private final Properties fixture = new Properties();

  @EJB(lookup = "java:global/restante/restante-ejb/QueuesBean!io.restante.queue.Queues")
  private Queues queues;

  @Resource private UserTransaction transaction;

  @Resource(lookup = "java:jboss/datasources/RestanteDS")
  private DataSource dataSource;

  private QueueAddress queue;

  @Deployment
  static WebArchive deployment() {
    TestDomain domain = TestDomain.newDomain();
    RestQueue queue = RestQueue.in(domain, Map.of());
    String properties =
        String.join(
            "\n",
            "domain=" + domain.domain(),
            "queue=" + queue.name(),
            "producer=" + domain.principal(domain.grant("queue:enqueue", "queues/*")).id(),
            "other=" + domain.principal(domain.grant("queue:enqueue", "queues/*")).id(),
            "consumer="
                + domain
                    .principal(
                        domain.grant("queue:consume", "queues/*"),
                        domain.grant("queue:inspect", "queues/*"))
                    .id());
    return InsideServer.archive(QueuesBeanIT.class)
        .addAsResource(new StringAsset(properties), RESOURCE);
  }

  @BeforeEach
  void load() throws IOException {
    try (InputStream stream = getClass().getClassLoader().getResourceAsStream(RESOURCE)) {
      fixture.load(stream);
    }
    queue = new QueueAddress(fixture.getProperty("domain"), fixture.getProperty("queue"));
  }

  @AfterEach
  void endTransactionAndEmptyTheQueue() throws Exception {
    if (transaction.getStatus() != Status.STATUS_NO_TRANSACTION) {
      transaction.rollback();
    }
    for (Delivery left : receive(100)) {
      ack(left);
    }
  }

  @Test
  void rolledBackMessageIsNotSent() throws Exception {
    String id = id();
    transaction.begin();
    assertThat(enqueue(id)).isEqualTo(MessageState.READY);
    transaction.rollback();

    assertThat(receive(10)).isEmpty();
    enqueue(id);
    assertThat(receive(10)).extracting(Delivery::messageId).containsExactly(id);
  }

  @Test
  void prioritiesAndTurnsHoldInATransactionAndRollBackWithIt() throws Exception {
    List<String> ids = List.of(id(), id(), id(), id());
    queues.enqueue(producer(), message(ids.get(1), "1").withFairnessKey("acme"));
    queues.enqueue(producer(), message(ids.get(3), "1").withFairnessKey("acme"));
    queues.enqueue(producer(), message(ids.get(2), "1").withFairnessKey("globex"));
    transaction.begin();
    queues.enqueue(producer(), message(ids.get(0), "1").withPriority(9));
    assertThat(receive(10)).extracting(Delivery::messageId).isEqualTo(ids);
    transaction.rollback();

    List<Delivery> again = receive(10);
    again.forEach(this::ack);
    assertThat(again)
        .extracting(delivery -> delivery.subqueue().fairnessKey())
        .containsExactly("acme", "globex", "acme");
  }

  @Test
  void transactionWithRepeatableReadIsRefused() throws Exception {
    transaction.begin();
    try (Connection connection = dataSource.getConnection()) {
      connection.setTransactionIsolation(Connection.TRANSACTION_REPEATABLE_READ);
    }

    assertThatThrownBy(() -> enqueue(id())).hasMessageContaining("Use READ COMMITTED");

    transaction.rollback();
    assertThat(receive(10)).isEmpty();
  }

  @Test
  void rolledBackLeaseDoesNotCountAsAnAttempt() throws Exception {
    String id = enqueued();
    transaction.begin();
    Delivery lost = receive(1).get(0);
    assertThat(lost.attempt()).isEqualTo(1);
    transaction.rollback();

    Delivery again = receive(1).get(0);
    assertThat(again.messageId()).isEqualTo(id);
    assertThat(again.attempt()).isEqualTo(1);
  }

  @Test
  void selectorLeasesInTheTransactionOfItsCaller() throws Exception {
    String other = enqueued();
    String id = id();
    queues.enqueue(
        producer(),
        OutgoingMessage.builder(queue, id, "1").headers(Map.of("region", "eu")).build());
    ReceiveRequest european = ReceiveRequest.of(10).withSelector("region = 'eu'");
    transaction.begin();
    assertThat(queues.receive(consumer(), queue, european))
        .map(Delivery::messageId)
        .containsExactly(id);
    transaction.rollback();

    assertThat(receive(10)).map(Delivery::messageId).containsExactly(other, id);
  }

  @Test
  void newMessageAndAcknowledgementAreCommittedTogether() throws Exception {
    enqueued();
    Delivery question = receive(1).get(0);
    String answer = id();
    transaction.begin();
    enqueue(answer);
    assertThat(ack(question)).isEqualTo(MessageState.ACKED);
    transaction.rollback();
    assertThat(receive(10)).isEmpty();

    transaction.begin();
    enqueue(answer);
    assertThat(ack(question)).isEqualTo(MessageState.ACKED);
    transaction.commit();

    assertThat(receive(10)).extracting(Delivery::messageId).containsExactly(answer);
    assertRefused(ErrorCode.STALE_LEASE, () -> ack(question));
  }

  @Test
  void payloadIsReceivedAsItWasSent() {
    String payload = "{\"b\":[1.50,null,\"\\u00e9\"],\"a\":12345678901234567890}";
    queues.enqueue(
        producer(),
        OutgoingMessage.builder(queue, id(), payload).headers(Map.of("h1", "v 1")).build());

    Delivery delivery = receive(1).get(0);

    assertThat(delivery.payload()).isEqualTo(payload);
    assertThat(delivery.headers()).isEqualTo(Map.of("h1", "v 1"));
  }

  @Test
  void invalidMessagesAndCallersWithoutTheGrantAreRefused() {
    assertThatThrownBy(
            () -> queues.enqueue(producer(), OutgoingMessage.of(queue, id(), "{not json")))
        .isInstanceOf(ValidationFailedException.class);
    assertRefused(
        ErrorCode.FORBIDDEN,
        () -> queues.enqueue(consumer(), OutgoingMessage.of(queue, id(), "1")));
    assertRefused(
        ErrorCode.FORBIDDEN,
        () -> queues.receive(producer(), queue, new ReceiveRequest(null, 1, 1, LEASE)));
  }

  @Test
  void repeatedMessageIsADuplicate() throws Exception {
    String id = id();
    EnqueueReceipt first = queues.enqueue(producer(), message(id, "1"));
    assertThat(first.duplicate()).isFalse();

    assertThat(queues.enqueue(producer(), message(id, "1")))
        .isEqualTo(new EnqueueReceipt(id, MessageState.READY, first.enqueuedAt(), true, List.of()));
    assertRefused(ErrorCode.CONFLICT, () -> queues.enqueue(producer(), message(id, "2")));
    assertRefused(ErrorCode.CONFLICT, () -> queues.enqueue(otherProducer(), message(id, "1")));

    ack(receive(10).get(0));
    assertThat(queues.enqueue(producer(), message(id, "1")).state()).isEqualTo(MessageState.ACKED);
    assertThat(receive(10)).isEmpty();
  }

  @Test
  void messageThatIsRepeatedInItsTransactionIsStoredOnce() throws Exception {
    String id = id();
    transaction.begin();
    queues.enqueue(producer(), message(id, "1"));
    assertThat(queues.enqueue(producer(), message(id, "1")).duplicate()).isTrue();
    transaction.commit();

    assertThat(receive(10)).extracting(Delivery::messageId).containsExactly(id);
  }

  @Test
  void repeatedRequestIdReturnsTheSameDelivery() {
    String id = enqueued();
    ReceiveRequest request = new ReceiveRequest(id(), 1, 1 << 20, LEASE);
    Delivery first = queues.receive(consumer(), queue, request).get(0);

    Delivery again = queues.receive(consumer(), queue, request).get(0);

    assertThat(again.messageId()).isEqualTo(id);
    assertThat(again.fence()).isEqualTo(first.fence());
    assertThat(again.attempt()).isEqualTo(1);
    assertThat(ack(again)).isEqualTo(MessageState.ACKED);
    assertRefused(ErrorCode.STALE_LEASE, () -> queues.receive(consumer(), queue, request));
    assertRefused(
        ErrorCode.CONFLICT,
        () ->
            queues.receive(
                consumer(), queue, new ReceiveRequest(request.requestId(), 2, 1 << 20, LEASE)));
  }

  @Test
  void finalNackParksTheMessageAtItsFirstAttempt() {
    enqueued();
    DeliverySettlement last =
        new DeliverySettlement(receive(1).get(0).token(), null, "UNKNOWN_ITEM", true);

    assertThat(queues.settle(consumer(), queue, Settlement.NACK, last))
        .isEqualTo(MessageState.DEAD_LETTERED);
  }

  @Test
  void beanShowsTheBacklogAndWhatTheNextMessageNeeds() {
    enqueue("tenant/" + id());

    assertThat(
            queues
                .receivePage(consumer(), queue, new ReceiveRequest(null, 1, 1, null))
                .neededBytes())
        .isEqualTo(11);
    assertThat(queues.state(consumer(), queue).backlog().readyMessages()).isEqualTo(1);
    DeliverySettlement nack =
        new DeliverySettlement(receive(1).get(0).token(), null, "No route to host")
            .withDelay(Duration.ofDays(300));
    assertThat(queues.settle(consumer(), queue, Settlement.NACK, nack))
        .isEqualTo(MessageState.SCHEDULED);

    assertThat(queues.state(consumer(), queue).backlog())
        .isEqualTo(new QueueBacklog(0L, 1L, null, null));
    assertRefused(ErrorCode.FORBIDDEN, () -> queues.state(producer(), queue));
  }

  private static void assertRefused(ErrorCode code, Runnable call) {
    assertThatThrownBy(call::run)
        .isInstanceOfSatisfying(
            RestanteException.class, refusal -> assertThat(refusal.code()).isEqualTo(code));
  }

  private String enqueued() {
    String id = id();
    enqueue(id);
    return id;
  }

  private MessageState enqueue(String id) {
    return queues.enqueue(producer(), message(id, "{\"n\":1}")).state();
  }

  private List<Delivery> receive(int most) {
    return queues.receive(consumer(), queue, new ReceiveRequest(null, most, 1 << 20, LEASE));
  }

  private MessageState ack(Delivery delivery) {
    return queues.settle(
        consumer(), queue, Settlement.ACK, new DeliverySettlement(delivery.token(), null, null));
  }

  private OutgoingMessage message(String id, String payload) {
    return OutgoingMessage.of(queue, id, payload);
  }

  private static String id() {
    return "m-" + UUID.randomUUID();
  }

  private Caller producer() {
    return new Caller(fixture.getProperty("producer"));
  }

  private Caller otherProducer() {
    return new Caller(fixture.getProperty("other"));
  }

  private Caller consumer() {
    return new Caller(fixture.getProperty("consumer"));
  }
}
