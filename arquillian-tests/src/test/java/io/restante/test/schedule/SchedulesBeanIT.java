package io.restante.test.schedule;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.restante.access.Caller;
import io.restante.due.SendItem;
import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import io.restante.queue.Delivery;
import io.restante.queue.QueueAddress;
import io.restante.queue.Queues;
import io.restante.queue.ReceiveRequest;
import io.restante.schedule.Occurrence;
import io.restante.schedule.ScheduleAddress;
import io.restante.schedule.ScheduleChange;
import io.restante.schedule.ScheduleDetails;
import io.restante.schedule.SchedulePlan;
import io.restante.schedule.Schedules;
import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.InsideServer;
import io.restante.test.harness.Together;
import io.restante.test.queue.RestQueue;
import io.restante.test.shop.Bookings;
import jakarta.annotation.Resource;
import jakarta.ejb.EJB;
import jakarta.transaction.RollbackException;
import jakarta.transaction.Status;
import jakarta.transaction.UserTransaction;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.UUID;
import java.util.stream.Stream;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.junit5.ArquillianExtension;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * The session bean for schedules, in transactions of an application that also writes its own table.
 */
@ExtendWith(ArquillianExtension.class)
class SchedulesBeanIT {
  private static final String RESOURCE = "schedule-fixture.properties";
  private static final ScheduleChange DAILY =
      ScheduleChange.of(SchedulePlan.every(Duration.ofDays(1)), SendItem.message("reports", "1"));

  private final Properties fixture = new Properties();
  private final String name = UUID.randomUUID().toString();

  @EJB(lookup = "java:global/restante/restante-ejb/SchedulesBean!io.restante.schedule.Schedules")
  private Schedules schedules;

  @EJB(lookup = "java:global/restante/restante-ejb/QueuesBean!io.restante.queue.Queues")
  private Queues queues;

  @EJB private Bookings bookings;
  @Resource private UserTransaction transaction;

  private ScheduleAddress schedule;
  private Caller owner;

  @Deployment
  static WebArchive deployment() {
    TestDomain domain = TestDomain.newDomain();
    RestQueue.named(domain, "reports").put(Map.of()).expect(201);
    String properties =
        String.join(
            "\n",
            "domain=" + domain.domain(),
            "owner=" + domain.principal(domain.grant("admin", "*")).id(),
            "producer=" + domain.principal(domain.grant("queue:enqueue", "*")).id());
    return InsideServer.archive(SchedulesBeanIT.class, Bookings.class, Together.class)
        .addAsResource(new StringAsset(properties), RESOURCE);
  }

  @BeforeEach
  void readFixture() throws IOException {
    try (InputStream stream = getClass().getClassLoader().getResourceAsStream(RESOURCE)) {
      fixture.load(stream);
    }
    schedule = new ScheduleAddress(fixture.getProperty("domain"), name);
    owner = new Caller(fixture.getProperty("owner"));
  }

  @AfterEach
  void endTransactionAndDeleteSchedule() throws Exception {
    if (transaction.getStatus() != Status.STATUS_NO_TRANSACTION) {
      transaction.rollback();
    }
    find().ifPresent(found -> schedules.delete(owner, schedule));
  }

  @Test
  void scheduleMessagesAndRowOfTheCallerBecomeVisibleTogether() throws Exception {
    transaction.begin();
    bookings.book(name);
    schedules.put(owner, schedule, DAILY);
    Occurrence first = schedules.run(owner, schedule);
    assertThat(schedules.pause(owner, schedule, "test").pause().note()).isEqualTo("test");
    Occurrence second = schedules.run(owner, schedule);
    ScheduleDetails resumed = schedules.resume(owner, schedule);

    assertThat(schedules.next(owner, schedule, null, 5)).hasSize(5).isEqualTo(resumed.next());
    assertThat(Together.call(1, i -> find()).get(0)).isEmpty();
    transaction.commit();

    assertThat(find()).hasValue(resumed);
    assertThat(receive()).containsExactly(first.messageId(), second.messageId());
    assertThat(bookings.count(name)).isEqualTo(1);
  }

  @Test
  void rollbackUndoesRunPauseAndDeletion() throws Exception {
    ScheduleDetails before = schedules.put(owner, schedule, DAILY);

    transaction.begin();
    schedules.run(owner, schedule);
    schedules.pause(owner, schedule, null);
    schedules.delete(owner, schedule);
    assertThat(find()).isEmpty();
    transaction.rollback();

    assertThat(find()).hasValue(before);
    assertThat(receive()).isEmpty();
  }

  @Test
  void refusalRollsBackTheTransactionOfTheCaller() throws Exception {
    schedules.put(owner, schedule, DAILY);
    Map<ErrorCode, ScheduleChange> refused =
        Map.of(
            ErrorCode.REVISION_CONFLICT, new ScheduleChange(null, null, null, 0L),
            ErrorCode.NOT_FOUND, ScheduleChange.of(null, SendItem.message("unknown", "1")),
            ErrorCode.VALIDATION_FAILED, ScheduleChange.of(null, SendItem.message("reports", "{")));

    for (ErrorCode code : refused.keySet()) {
      transaction.begin();
      bookings.book(name);
      requireRefused(code, () -> schedules.put(owner, schedule, refused.get(code)));
      assertThatThrownBy(transaction::commit).isInstanceOf(RollbackException.class);
    }

    assertThat(bookings.count(name)).isZero();
  }

  @Test
  void eachCallNeedsTheGrant() {
    Caller producer = new Caller(fixture.getProperty("producer"));
    schedules.put(owner, schedule, DAILY);

    Stream.<Runnable>of(
            () -> schedules.put(producer, schedule, DAILY),
            () -> schedules.pause(producer, schedule, null),
            () -> schedules.resume(producer, schedule),
            () -> schedules.run(producer, schedule),
            () -> schedules.delete(producer, schedule),
            () -> schedules.find(producer, schedule),
            () -> schedules.next(producer, schedule, null, 1))
        .forEach(call -> requireRefused(ErrorCode.FORBIDDEN, call));
  }

  private Optional<ScheduleDetails> find() {
    return schedules.find(owner, schedule);
  }

  private List<String> receive() {
    ReceiveRequest all = new ReceiveRequest(null, 100, 1 << 20, Duration.ofMinutes(5));
    return queues.receive(owner, new QueueAddress(schedule.domain(), "reports"), all).stream()
        .map(Delivery::messageId)
        .filter(id -> id.startsWith(name))
        .toList();
  }

  private static void requireRefused(ErrorCode code, Runnable call) {
    assertThatThrownBy(call::run)
        .isInstanceOfSatisfying(
            RestanteException.class, refusal -> assertThat(refusal.code()).isEqualTo(code));
  }
}
