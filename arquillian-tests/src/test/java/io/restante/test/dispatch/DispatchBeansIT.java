package io.restante.test.dispatch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.restante.access.Caller;
import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import io.restante.installation.CommittedBeat;
import io.restante.installation.InstallationService;
import io.restante.queue.OutgoingMessage;
import io.restante.queue.QueueAddress;
import io.restante.queue.Queues;
import io.restante.queue.ReceiveRequest;
import io.restante.saga.SagaAddress;
import io.restante.saga.Sagas;
import io.restante.test.fixture.TestDomain;
import io.restante.test.group.RestGroup;
import io.restante.test.harness.InsideServer;
import io.restante.test.queue.RestQueue;
import io.restante.test.topic.RestTopic;
import io.restante.topic.GroupAddress;
import io.restante.topic.TopicAddress;
import io.restante.topic.Topics;
import jakarta.ejb.EJB;
import java.io.IOException;
import java.io.InputStream;
import java.util.Map;
import java.util.Properties;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.junit5.ArquillianExtension;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The session beans in each dispatch state. */
@Tag("slow")
@ExtendWith(ArquillianExtension.class)
class DispatchBeansIT {
  private static final String RESOURCE = "dispatch-fixture.properties";
  private static final String BEANS = "java:global/restante/restante-ejb/";
  private static final ReceiveRequest ONE = ReceiveRequest.of(1);

  @EJB(lookup = BEANS + "InstallationService")
  private InstallationService installation;

  @EJB(lookup = BEANS + "QueuesBean!io.restante.queue.Queues")
  private Queues queues;

  @EJB(lookup = BEANS + "TopicsBean!io.restante.topic.Topics")
  private Topics topics;

  @EJB(lookup = BEANS + "SagasBean!io.restante.saga.Sagas")
  private Sagas sagas;

  @Deployment
  static WebArchive deployment() {
    TestDomain domain = TestDomain.newDomain();
    RestQueue.named(domain, "orders").put(Map.of()).expect(201);
    RestTopic topic = RestTopic.in(domain, Map.of());
    String properties =
        String.join(
            "\n",
            "domain=" + domain.domain(),
            "topic=" + topic.name(),
            "group=" + RestGroup.of(topic, Map.of()).name(),
            "administrator=" + domain.admin().get("/whoami").text("principalId"),
            "application=" + domain.principal(domain.grant("admin", "*")).id());
    return InsideServer.archive(DispatchBeansIT.class)
        .addAsResource(new StringAsset(properties), RESOURCE);
  }

  @Test
  void restoredServesOnlyReadsOfAdministratorsAndPausedRefusesOnlyReceives() throws IOException {
    Properties fixture = new Properties();
    try (InputStream stream = getClass().getClassLoader().getResourceAsStream(RESOURCE)) {
      fixture.load(stream);
    }
    Caller administrator = new Caller(fixture.getProperty("administrator"));
    Caller application = new Caller(fixture.getProperty("application"));
    String domain = fixture.getProperty("domain");
    QueueAddress queue = new QueueAddress(domain, "orders");
    GroupAddress group =
        new GroupAddress(
            new TopicAddress(domain, fixture.getProperty("topic")), fixture.getProperty("group"));
    SagaAddress saga = new SagaAddress(domain, "none");
    OutgoingMessage message = OutgoingMessage.of(queue, "m1", "1");

    try {
      installation.beat(CommittedBeat.NONE, true);
      requireRefused(ErrorCode.UNAVAILABLE, () -> sagas.find(application, saga));
      requireRefused(ErrorCode.UNAVAILABLE, () -> queues.enqueue(administrator, message));
      assertThat(sagas.find(administrator, saga)).isEmpty();

      installation.restored(administrator, 1, false);
      queues.enqueue(application, message);
      requireRefused(ErrorCode.DISPATCH_PAUSED, () -> queues.receive(application, queue, ONE));
      requireRefused(ErrorCode.DISPATCH_PAUSED, () -> topics.receive(application, group, ONE));
    } finally {
      installation.restored(administrator, 1, true);
    }

    assertThat(queues.receive(application, queue, ONE)).hasSize(1);
  }

  private static void requireRefused(ErrorCode code, ThrowingCallable call) {
    assertThatThrownBy(call)
        .isInstanceOfSatisfying(
            RestanteException.class, refusal -> assertThat(refusal.code()).isEqualTo(code));
  }
}
