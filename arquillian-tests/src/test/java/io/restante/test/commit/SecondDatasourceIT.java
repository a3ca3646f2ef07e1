package io.restante.test.commit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.restante.access.Caller;
import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import io.restante.inbox.Inbox;
import io.restante.inbox.InboxMessage;
import io.restante.inbox.InboxOpenMessages;
import io.restante.inbox.InboxScope;
import io.restante.inbox.OpenMessageQuery;
import io.restante.mailbox.MailboxAddress;
import io.restante.mailbox.Mailboxes;
import io.restante.mailbox.Submission;
import io.restante.queue.OutgoingMessage;
import io.restante.queue.QueueAddress;
import io.restante.queue.Queues;
import io.restante.record.CollectionAddress;
import io.restante.record.RecordAddress;
import io.restante.record.Records;
import io.restante.saga.SagaAddress;
import io.restante.saga.Sagas;
import io.restante.schedule.ScheduleAddress;
import io.restante.schedule.Schedules;
import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.InsideServer;
import io.restante.test.queue.RestQueue;
import io.restante.test.record.RestCollection;
import io.restante.test.topic.RestTopic;
import io.restante.topic.EventQuery;
import io.restante.topic.TopicAddress;
import io.restante.topic.Topics;
import jakarta.annotation.Resource;
import jakarta.ejb.EJB;
import jakarta.transaction.UserTransaction;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.util.Map;
import java.util.TreeMap;
import javax.sql.DataSource;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.junit5.ArquillianExtension;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The session beans in a transaction that has used an own datasource without XA. */
@ExtendWith(ArquillianExtension.class)
@Tag("slow")
class SecondDatasourceIT {
  private static final String BEANS = "java:global/restante/restante-ejb/";

  @EJB(lookup = BEANS + "MailboxesBean")
  private Mailboxes mailboxes;

  @EJB(lookup = BEANS + "QueuesBean")
  private Queues queues;

  @EJB(lookup = BEANS + "TopicsBean")
  private Topics topics;

  @EJB(lookup = BEANS + "RecordsBean")
  private Records records;

  @EJB(lookup = BEANS + "SagasBean")
  private Sagas sagas;

  @EJB(lookup = BEANS + "SchedulesBean")
  private Schedules schedules;

  @EJB(lookup = Inbox.JNDI_NAME)
  private Inbox inbox;

  @EJB(lookup = InboxOpenMessages.JNDI_NAME)
  private InboxOpenMessages open;

  @Resource(lookup = "java:jboss/datasources/ExampleDS")
  private DataSource own;

  @Resource private UserTransaction transaction;

  @Deployment
  static WebArchive deployment() {
    TestDomain domain = TestDomain.newDomain();
    domain.mailboxNamed("m").put(Map.of()).expect(201);
    RestQueue.named(domain, "q").put(Map.of()).expect(201);
    RestTopic.named(domain, "t").put(Map.of()).expect(201);
    RestCollection.named(domain, "c").put(Map.of()).expect(201);
    String principal =
        domain
            .principalWith(
                "mailbox:submit",
                "mailbox:receive",
                "queue:enqueue",
                "topic:read",
                "record:read",
                "saga:manage",
                "schedule:manage")
            .id();
    return InsideServer.archive(SecondDatasourceIT.class)
        .addAsResource(new StringAsset(domain.domain() + " " + principal), "fixture");
  }

  @Test
  void eachBeanFailsForGoodWithTheRemedyAndLogsNoOutage() throws Exception {
    String[] fixture;
    try (InputStream text = getClass().getResourceAsStream("/fixture")) {
      fixture = new String(text.readAllBytes(), StandardCharsets.UTF_8).split(" ", 2);
    }
    String domain = fixture[0];
    Caller caller = new Caller(fixture[1]);
    MailboxAddress mailbox = new MailboxAddress(domain, "m");
    InboxScope scope = new InboxScope(domain, "s");
    Path log = Path.of(System.getProperty("jboss.server.log.dir"), "server.log");
    int logged = Files.readString(log).length();
    Map<String, Runnable> calls =
        Map.of(
            "submit", () -> mailboxes.submit(caller, Submission.of(mailbox, "m1", new byte[1])),
            "count", () -> mailboxes.count(caller, mailbox, null),
            "queue",
                () ->
                    queues.enqueue(
                        caller, OutgoingMessage.of(new QueueAddress(domain, "q"), "m1", "1")),
            "topic", () -> topics.read(caller, new TopicAddress(domain, "t"), EventQuery.first()),
            "record",
                () ->
                    records.get(caller, new RecordAddress(new CollectionAddress(domain, "c"), "k")),
            "saga", () -> sagas.find(caller, new SagaAddress(domain, "s")),
            "schedule", () -> schedules.find(caller, new ScheduleAddress(domain, "s")),
            "claim", () -> inbox.claim(scope, InboxMessage.of("m1", "t")),
            "open", () -> open.page(OpenMessageQuery.of(scope)));

    Map<String, Throwable> failures = new TreeMap<>();
    for (Map.Entry<String, Runnable> call : calls.entrySet()) {
      failures.put(call.getKey(), besideOwnDatasource(call.getValue()));
    }

    assertThat(failures.entrySet())
        .filteredOn(
            call ->
                !(call.getValue() instanceof RestanteException refusal
                    && refusal.code() == ErrorCode.UNSUPPORTED_CAPABILITY
                    && refusal.retryAfter().isEmpty()))
        .map(Object::toString)
        .isEmpty();
    assertThat(failures.get("submit")).hasMessageContainingAll("RestanteDS", "XA", "JMS");
    assertThat(Files.readString(log).substring(logged)).doesNotContain("FailureLog");
  }

  private Throwable besideOwnDatasource(Runnable call) throws Exception {
    transaction.begin();
    try (Connection connection = own.getConnection()) {
      assertThat(connection.getAutoCommit()).isFalse();
      return catchThrowable(call::run);
    } finally {
      transaction.rollback();
    }
  }
}
