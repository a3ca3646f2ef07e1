package io.restante.test.schedule;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.restante.test.contract.ResourceRows;
import io.restante.test.fixture.TestDomain;
import io.restante.test.fixture.TestPrincipal;
import io.restante.test.harness.LiveSettings;
import io.restante.test.harness.ServerLog;
import io.restante.test.harness.StoppedClock;
import io.restante.test.harness.TestServer;
import io.restante.test.mailbox.RestMailbox;
import io.restante.test.queue.RestQueue;
import io.restante.test.request.Rows;
import io.restante.test.topic.RestTopic;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Occurrences that are refused, and stay due until the cause has ended. */
class ScheduleRefusalIT extends ScheduleCase {
  @Test
  @Tag("slow")
  void waitGrowsToAMinuteAndBeginsAgainAfterAMessageWasSent() {
    ServerLog log = ServerLog.fromNow();
    queue.put(Map.of("maxStoredMessages", 1)).expect(200);
    queue.enqueue("other").expect(201);
    RestSchedule schedule = create("report", Map.of("catchUp", 3));

    assertThat(Stream.of(60, 61, 300).map(second -> waitAfterAttempt(schedule, second)))
        .containsExactly(1L, 2L, 60L);
    assertThat(schedule.state()).isEqualTo("REFUSED RESOURCE_EXHAUSTED");
    assertThat(second(schedule.get().json().at("/refusal/since"))).isEqualTo(60);
    assertThat(log.lines())
        .filteredOn(line -> line.contains(domain.domain()) && line.contains("RESOURCE_EXHAUSTED"))
        .hasSize(1);

    queue.result("ack", queue.take());

    assertThat(waitAfterAttempt(schedule, 360)).isEqualTo(1);
    assertThat(history(schedule)).containsExactly("LATE 60 to 180 (3)", "SENT 240");
  }

  private long waitAfterAttempt(RestSchedule schedule, long second) {
    workAt(second);
    return Rows.count(
            "SELECT TIMESTAMPDIFF(SECOND, '1970-01-01', due_at) FROM schedule WHERE id = ?",
            schedule.rows().key())
        - time(second).getEpochSecond();
  }

  @Test
  @Tag("slow")
  void deletedFullAndInconsistentTargetsGetTheOccurrenceWhenTheyAcceptAgain() {
    RestMailbox mailbox = domain.mailbox();
    RestMailbox full = domain.mailbox(Map.of("maxPendingCount", 1));
    RestTopic topic = RestTopic.in(domain, Map.of());
    RestQueue inconsistent = RestQueue.in(domain, Map.of());
    List<RestSchedule> all =
        Stream.of(to(queue), to(mailbox), to(topic), to(full), to(inconsistent))
            .map(item -> create(TestDomain.unique("s"), Map.of("send", item)))
            .toList();
    delete(queue);
    mailbox.delete(true).expect(204);
    topic.delete(true).expect(204);
    full.submit("other").expect(201);
    ResourceRows.of("queue", domain.domain(), inconsistent.name())
        .change(
            "UPDATE queue_counter SET inconsistent_since = UTC_TIMESTAMP(3) WHERE queue_id = %d");
    workAt(60);
    List<String> states = all.stream().map(RestSchedule::state).toList();

    queue.put(Map.of("ordering", "STRICT_PER_KEY")).expect(201);
    mailbox.put(Map.of()).expect(201);
    topic.put(Map.of()).expect(201);
    full.put(Map.of("maxPendingCount", 2)).expect(200);
    domain
        .admin()
        .post(
            "/admin/check/repair", Map.of("domain", domain.domain(), "queue", inconsistent.name()))
        .expect(200);
    workAt(61);

    assertThat(states)
        .containsExactly(
            "REFUSED NOT_FOUND",
            "REFUSED NOT_FOUND",
            "REFUSED NOT_FOUND",
            "REFUSED MAILBOX_FULL",
            "REFUSED RECOVERY_REQUIRED");
    all.forEach(this::requireSent);
    assertThat(receiveAll(queue)).containsExactly(id(all.get(0), 60));
  }

  /** After the second refusal, the schedules would wait longer than the test does. */
  @Test
  @Tag("slow")
  void putNewGrantAndResumedTopicEndTheWaitAndOtherSchedulesOfTheTargetAreNotAffected() {
    RestTopic topic = RestTopic.in(domain, Map.of());
    TestPrincipal revoked = owner("queue:enqueue");
    TestPrincipal disabled = owner("queue:enqueue");
    TestPrincipal replacing = owner("queue:enqueue", "queue:cancel");
    named("revoked").as(revoked).put(settings(Map.of())).expect(201);
    named("disabled").as(disabled).put(settings(Map.of())).expect(201);
    named("replacing").as(replacing).put(settings(Map.of("overlap", "REPLACE"))).expect(201);
    create("paused", Map.of("send", to(topic)));
    create("damaged", Map.of())
        .rows()
        .change(
            "UPDATE schedule_content SET content = CONCAT(content, 'x') WHERE schedule_id = %d");
    RestSchedule intact = create("intact", Map.of());
    List<RestSchedule> refused =
        Stream.of("revoked", "disabled", "replacing", "paused", "damaged")
            .map(this::named)
            .toList();
    domain.replaceGrants(revoked);
    domain.replaceGrants(replacing, grants("queue:enqueue"));
    domain.admin().delete("/principals/" + disabled.id()).expect(204);
    topic.pause().expect(200);

    workAt(60);
    workAt(90);

    assertThat(refused)
        .extracting(RestSchedule::state)
        .containsExactly(
            "REFUSED FORBIDDEN",
            "REFUSED FORBIDDEN",
            "REFUSED FORBIDDEN",
            "REFUSED DISPATCH_PAUSED",
            "REFUSED STORAGE_DAMAGED");
    assertThat(named("damaged").run().code()).isEqualTo("STORAGE_DAMAGED");
    assertThat(receiveAll(queue)).containsExactly(id(intact, 60));

    domain.replaceGrants(revoked, grants("queue:enqueue"));
    assertThat(named("disabled").as(revoked).put(Map.of()).text("runsAs")).isEqualTo(revoked.id());
    named("replacing").as(replacing).put(Map.of("overlap", "SKIP")).expect(200);
    named("damaged").put(Map.of("send", to(queue))).expect(200);
    topic.resume().expect(200);
    TestServer.moveClockTo(time(91));
    StoppedClock.release();

    await().atMost(Duration.ofSeconds(20)).untilAsserted(() -> refused.forEach(this::requireSent));
  }

  @Test
  void rateLimitOfThePrincipalDoesNotApply() {
    TestPrincipal owner = owner("mailbox:submit");
    RestMailbox mailbox = domain.mailbox().as(owner);
    named("report").as(owner).put(settings(Map.of("send", to(mailbox)))).expect(201);

    try (LiveSettings limits = TestServer.settings()) {
      limits
          .set("restante.ratelimit.submit.per-minute", "1")
          .set("restante.ratelimit.submit.burst", "1")
          .apply();
      await().until(() -> mailbox.submit("other").code().equals("RATE_LIMITED"));
      workAt(60);
    }

    requireSent(named("report"));
  }

  private void requireSent(RestSchedule schedule) {
    assertThat(schedule.state()).as(schedule.name()).isEqualTo("ACTIVE");
    assertThat(history(schedule)).as(schedule.name()).containsExactly("SENT 60");
  }
}
