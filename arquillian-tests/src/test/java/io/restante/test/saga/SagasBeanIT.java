package io.restante.test.saga;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.restante.access.Caller;
import io.restante.due.SendItem;
import io.restante.error.ValidationFailedException;
import io.restante.queue.QueueAddress;
import io.restante.queue.Queues;
import io.restante.queue.ReceiveRequest;
import io.restante.saga.SagaAddress;
import io.restante.saga.SagaChange;
import io.restante.saga.Sagas;
import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.InsideServer;
import io.restante.test.queue.RestQueue;
import jakarta.annotation.Resource;
import jakarta.ejb.EJB;
import jakarta.transaction.Status;
import jakarta.transaction.UserTransaction;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.UUID;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.junit5.ArquillianExtension;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The session bean for sagas, in transactions of an application. */
@ExtendWith(ArquillianExtension.class)
class SagasBeanIT {
  private static final String RESOURCE = "saga-fixture.properties";

  @EJB(lookup = "java:global/restante/restante-ejb/SagasBean!io.restante.saga.Sagas")
  private Sagas sagas;

  @EJB(lookup = "java:global/restante/restante-ejb/QueuesBean!io.restante.queue.Queues")
  private Queues queues;

  @Resource private UserTransaction transaction;
  private Caller caller;
  private SagaAddress saga;

  @Deployment
  static WebArchive deployment() {
    TestDomain domain = TestDomain.newDomain();
    RestQueue.named(domain, "undo").put(Map.of()).expect(201);
    String properties =
        "domain="
            + domain.domain()
            + "\ncaller="
            + domain.principal(domain.grant("admin", "*")).id();
    return InsideServer.archive(SagasBeanIT.class)
        .addAsResource(new StringAsset(properties), RESOURCE);
  }

  @BeforeEach
  void readFixture() throws IOException {
    Properties fixture = new Properties();
    try (InputStream stream = getClass().getClassLoader().getResourceAsStream(RESOURCE)) {
      fixture.load(stream);
    }
    caller = new Caller(fixture.getProperty("caller"));
    saga = new SagaAddress(fixture.getProperty("domain"), UUID.randomUUID().toString());
  }

  @AfterEach
  void endTransaction() throws Exception {
    if (transaction.getStatus() != Status.STATUS_NO_TRANSACTION) {
      transaction.rollback();
    }
  }

  @Test
  void transitionsAndUndoItemsFollowTheTransaction() throws Exception {
    beginAndCancel();
    transaction.rollback();
    assertThat(sagas.find(caller, saga)).isEmpty();

    beginAndCancel();
    transaction.commit();

    assertThat(sagas.find(caller, saga).orElseThrow().data()).isEqualTo("3");
    assertThat(
            queues.receive(
                caller,
                new QueueAddress(saga.domain(), "undo"),
                new ReceiveRequest(null, 10, 1 << 20, Duration.ofMinutes(1))))
        .extracting(delivery -> delivery.payload())
        .containsExactly("2", "1");
  }

  @Test
  void refusalMarksTheTransactionForRollback() throws Exception {
    sagas.begin(caller, saga, change("1"));
    transaction.begin();

    assertThatThrownBy(() -> sagas.complete(caller, saga, 1, "{"))
        .isInstanceOf(ValidationFailedException.class);

    assertThat(transaction.getStatus()).isEqualTo(Status.STATUS_MARKED_ROLLBACK);
  }

  private void beginAndCancel() throws Exception {
    transaction.begin();
    sagas.begin(caller, saga, change("1"));
    sagas.change(caller, saga, 1, change("2"));
    sagas.cancel(caller, saga, 2, "3");
  }

  private static SagaChange change(String number) {
    return new SagaChange(
        number, List.of(new SagaChange.Step(number, SendItem.message("undo", number))), null);
  }
}
