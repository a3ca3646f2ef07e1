package io.restante.test.outbox;

import static io.restante.test.outbox.ReportedJobs.LIMIT;
import static io.restante.test.outbox.ReportedJobs.OUTCOME;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.Metrics;
import io.restante.test.harness.TestServer;
import io.restante.test.privacy.Erasures;
import io.restante.test.queue.RestQueue;
import io.restante.test.request.Rows;
import io.restante.test.start.Timers;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The outcome of an envelope with {@code reportTo} becomes one message in that queue. */
@Tag("slow")
class OutcomeReportsIT {
  private static final String DONE = "o.state = 'DONE'";

  private final TestDomain domain = TestDomain.newDomain();

  @AfterEach
  void putTheClockBack() {
    TestServer.resetClock();
    // Dead and waiting events would show in the gauges of other tests.
    Rows.change("DELETE FROM outbox WHERE event_type = 'REPORT'");
  }

  @Test
  void eachOutcomeIsReported() {
    ReportedJobs jobs = ReportedJobs.in(domain, Map.of());
    Instant start = TestServer.now().minusSeconds(1);
    jobs.complete("done");
    jobs.submit("refused", Map.of());
    jobs.mailbox().discard(jobs.sender().id(), "refused", "USER_REJECTED").expect(200);
    jobs.submit("old", Map.of("replaceKey", "tour"));
    jobs.submit("new", Map.of("replaceKey", "tour"));
    jobs.submit("late", Map.of("ttlSeconds", 60));
    awaitEvents(jobs, DONE, 3);
    TestServer.advanceClock(Duration.ofSeconds(61));
    Timers.trigger("expire envelopes");

    List<JsonNode> reports = jobs.take(4);

    assertThat(reports)
        .map(
            report ->
                String.join(
                    " ",
                    report.path("messageId").asText(),
                    report.path("outcome").asText(),
                    report.path("reason").asText("-")))
        .containsExactlyInAnyOrder(
            "done ACKNOWLEDGED -",
            "refused DISCARDED USER_REJECTED",
            "old REPLACED -",
            "late EXPIRED -");
    for (JsonNode report : reports) {
      assertThat(report.path("mailbox").asText()).isEqualTo(jobs.mailbox().name());
      assertThat(Instant.parse(report.path("time").asText())).isBetween(start, TestServer.now());
    }
    assertThat(events(jobs, "o.detail = '{}'")).as("events without a name").isEqualTo(4);
  }

  @Test
  void reportThatIsPublishedTwiceIsStoredOnce() {
    ReportedJobs jobs = ReportedJobs.in(domain, Map.of());
    TestServer.management().switchJmsQueue("pause", "restante.ack");
    try {
      jobs.complete("job");
      awaitEvents(jobs, "o.state = 'PUBLISHED'", 1);
      TestServer.advanceClock(Duration.ofMinutes(3));
      Timers.trigger("reconcile outbox events");
      awaitEvents(jobs, "o.state = 'PUBLISHED' AND o.attempts = 2", 1);
    } finally {
      TestServer.management().switchJmsQueue("resume", "restante.ack");
    }
    assertThat(jobs.mailbox().acknowledge(jobs.sender().id(), "job"))
        .containsExactly("ALREADY_COMMITTED");
    jobs.complete("last");
    awaitEvents(jobs, DONE, 2);

    assertThat(jobs.takeIds(2)).containsExactlyInAnyOrder("job", "last");
  }

  @Test
  void equalIdsAreAllReportedAlsoToAQueueThatRequiresKeys() {
    ReportedJobs jobs = ReportedJobs.in(domain, Map.of("ordering", "STRICT_PER_KEY"));
    jobs.queue().enqueueOrdered("job", "key").expect(201);
    assertThat(jobs.queue().drain()).containsExactly("job");

    jobs.complete("job");
    new ReportedJobs(jobs.sender(), domain.mailbox(OUTCOME), jobs.queue()).complete("job");
    new ReportedJobs(
            domain.principalWith("mailbox:submit", "queue:enqueue"), jobs.mailbox(), jobs.queue())
        .complete("job");

    assertThat(jobs.takeIds(3)).containsExactly("job", "job", "job");
  }

  @Test
  void reportsWaitForAFullQueueAndDelayNoOther() {
    ReportedJobs jobs = ReportedJobs.in(domain, Map.of("maxStoredMessages", 2));
    jobs.queue().enqueueAll(List.of("in", "the-way"));
    jobs.complete("a", "b");

    JsonNode finding = awaitFinding(jobs, "RESOURCE_EXHAUSTED");

    assertThat(finding.path("count").asLong()).isEqualTo(2);
    assertThat(finding.toString()).contains("full").doesNotContain(jobs.mailbox().name());
    assertThat(jobs.queue().as(domain.sender()).finding("REPORTS_WAITING")).isEmpty();
    ReportedJobs other = ReportedJobs.in(domain, Map.of());
    other.complete("free");
    assertThat(other.takeIds(1)).containsExactly("free");

    jobs.queue().put(Map.of("maxStoredMessages", 4)).expect(200);
    awaitEvents(jobs, DONE, 2);
    assertThat(jobs.takeIds(4)).hasSize(4).containsOnlyOnce("a", "b");
    awaitFinding(jobs, "");
  }

  @Test
  void reportWaitsForAPausedQueue() {
    ReportedJobs jobs = ReportedJobs.in(domain, Map.of());
    jobs.submit("job", Map.of());
    jobs.queue().pause().expect(200);
    jobs.acknowledge("job");

    assertThat(awaitFinding(jobs, "DISPATCH_PAUSED").path("detail").asText()).contains("Resume");
    jobs.queue().resume().expect(200);

    assertThat(jobs.takeIds(1)).containsExactly("job");
  }

  @Test
  void reportWaitsWhileItIsTooLargeForItsQueue() {
    ReportedJobs jobs = ReportedJobs.in(domain, Map.of());
    jobs.submit("job", Map.of());
    jobs.queue().put(Map.of("payloadLimitBytes", 20)).expect(200);
    jobs.acknowledge("job");

    assertThat(awaitFinding(jobs, "VALIDATION_FAILED").toString()).contains("payloadLimitBytes");
    jobs.queue().put(Map.of("payloadLimitBytes", 1_024)).expect(200);

    assertThat(jobs.takeIds(1)).containsExactly("job");
  }

  @Test
  void reportIsDeadAfter30DaysAndCanBeRetried() {
    ReportedJobs jobs = waiting(ReportedJobs.in(domain, Map.of()));

    TestServer.advanceClock(Duration.ofDays(29));
    awaitEvents(jobs, "o.state = 'PENDING' AND o.available_at > o.created_at + INTERVAL 29 DAY", 1);
    TestServer.advanceClock(Duration.ofDays(1).plusMinutes(1));
    awaitEvents(jobs, "o.state = 'DEAD' AND o.last_error = 'DISPATCH_PAUSED'", 1);

    jobs.queue().resume().expect(200);
    long id = Rows.count(jobs.countEvents("TRUE").replace("COUNT(*)", "o.id"));
    assertThat(domain.admin().send("POST", "/admin/outbox/" + id + "/retry", null).status())
        .isBetween(200, 204);
    assertThat(jobs.takeIds(1)).containsExactly("job");
  }

  @Test
  void deletedQueueEndsItsReportsAlthoughANewQueueHasItsName() {
    ReportedJobs jobs = ReportedJobs.in(domain, Map.of());
    double before = dropped("QUEUE_DELETED");
    jobs.submit("job", Map.of());
    jobs.queue().delete(true).expect(204);
    jobs.queue().put(Map.of()).expect(201);

    jobs.acknowledge("job");

    await().atMost(LIMIT).until(() -> dropped("QUEUE_DELETED") == before + 1);
    assertThat(events(jobs, DONE)).isOne();
    jobs.complete("next");
    assertThat(jobs.takeIds(1)).containsExactly("next");
  }

  @Test
  void lostGrantEndsTheReportsOfItsSender() {
    ReportedJobs jobs = ReportedJobs.in(domain, Map.of());
    double before = dropped("GRANT_LOST");
    jobs.submit("job", Map.of());
    domain.replaceGrants(jobs.sender(), domain.grant("mailbox:submit", "*"));

    jobs.acknowledge("job");

    await().atMost(LIMIT).until(() -> dropped("GRANT_LOST") == before + 1);
    assertThat(events(jobs, DONE)).isOne();
    assertThat(jobs.queue().counter("storedMessages")).isZero();
  }

  @Test
  void waitingReportOutlivesItsMailbox() {
    ReportedJobs jobs = waiting(ReportedJobs.in(domain, Map.of()));

    jobs.mailbox().delete(true).expect(204);
    jobs.queue().resume().expect(200);

    assertThat(jobs.take(1).get(0).path("mailbox").asText()).isEqualTo(jobs.mailbox().name());
  }

  @Test
  void erasureDeletesTheWaitingReportsOfItsDeviceOnly() {
    ReportedJobs others = waiting(ReportedJobs.in(domain, Map.of()));
    String name = TestDomain.unique("erased");
    String path = "/domains/" + domain.domain() + "/devices/" + name;
    domain.admin().put(path, Map.of("mailbox", OUTCOME)).expect(201);
    waiting(
        new ReportedJobs(
            others.sender(), domain.mailboxNamed(name), RestQueue.in(domain, Map.of())));

    domain.admin().delete(path).expect(202);
    Erasures.awaitEnd(domain.admin(), path);

    assertThat(Rows.count("SELECT COUNT(*) FROM outbox WHERE detail LIKE ?", "%" + name + "%"))
        .isZero();
    assertThat(events(others, "o.finished_at IS NULL")).isOne();
  }

  /** There are more batches for the locked queue than the consumer has sessions. */
  @Test
  void lockedQueueDelaysNoOther() throws SQLException {
    ReportedJobs locked = ReportedJobs.in(domain, Map.of());
    ReportedJobs free = ReportedJobs.in(domain, Map.of());
    List<String> ids = IntStream.range(0, 20).mapToObj(i -> "m" + i).toList();
    long queueId = Rows.count("SELECT id FROM queue WHERE name = ?", locked.queue().name());
    try (Connection application = TestServer.openDatabase();
        Statement statement = application.createStatement()) {
      application.setAutoCommit(false);
      statement.execute("SELECT 1 FROM queue_counter WHERE queue_id = " + queueId + " FOR UPDATE");

      for (String id : ids) {
        locked.complete(id);
        free.complete(id);
        assertThat(free.takeIds(1)).containsExactly(id);
      }

      application.rollback();
    }
    assertThat(locked.takeIds(ids.size())).containsExactlyInAnyOrderElementsOf(ids);
  }

  /** Lets one report wait for the paused queue. */
  private static ReportedJobs waiting(ReportedJobs jobs) {
    jobs.submit("job", Map.of());
    jobs.queue().pause().expect(200);
    jobs.acknowledge("job");
    awaitEvents(jobs, "o.last_error = 'DISPATCH_PAUSED'", 1);
    return jobs;
  }

  /** Waits for a code, or for no finding if the code is empty. */
  private static JsonNode awaitFinding(ReportedJobs jobs, String code) {
    return await()
        .atMost(LIMIT)
        .until(
            () -> {
              Timers.trigger("count waiting reports");
              return jobs.queue().finding("REPORTS_WAITING");
            },
            found -> found.path("code").asText().equals(code));
  }

  private static void awaitEvents(ReportedJobs jobs, String condition, long wanted) {
    await().atMost(LIMIT).until(() -> events(jobs, condition), count -> count == wanted);
  }

  private static long events(ReportedJobs jobs, String condition) {
    return Rows.count(jobs.countEvents(condition));
  }

  private static double dropped(String reason) {
    return Metrics.of("restante_reports_dropped_total\\{[^}]*reason=\"" + reason + "\"[^}]*}");
  }
}
