package io.restante.test.pipeline;

import static org.awaitility.Awaitility.await;

import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.Management;
import io.restante.test.harness.OwnServer;
import io.restante.test.harness.RestClient;
import io.restante.test.queue.RestQueue;
import io.restante.test.route.ScheduleCalls;
import io.restante.test.start.Timers;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The work of schedules and sagas whose statements {@link HotStatementsIT} checks. */
final class HotDueWork {
  /** Ended schedules and completed sagas in the domain with the name. */
  private static final List<String> MORE_ROWS =
      List.of(
          """
          INSERT INTO schedule (domain_id, name, revision, runs_as, target, content_bytes, plan_type,
            plan, time_zone, starts_at, catch_up, grace_seconds, ttl_seconds, spread_seconds, overlap,
            zone_data, decided_through, ended_at)
          SELECT id, CONCAT('more-', seq), 1, '', '', 1, 'EVERY', 'P1D', 'UTC', created_at, 1, 60, 0,
            0, 'ALLOW', '9999', created_at, created_at FROM domain JOIN seq_1_to_1000 WHERE name = '%s'
          """,
          """
          INSERT INTO schedule_occurrence (schedule_id, due_at, origin, last_due_at, occurrences,
            outcome, decided_at)
          SELECT s.id, created_at, 'RUN', created_at, 1, 'SENT', created_at
            FROM schedule s JOIN domain d ON d.id = s.domain_id WHERE d.name = '%s'
          """,
          """
          INSERT INTO saga (id, domain_id, name, revision, state, changed_at, finished_at,
            deadline_revision, content_bytes)
          SELECT seq, id, CONCAT('more-', seq), 1, 'COMPLETED', created_at, created_at, 0, 0
            FROM domain JOIN seq_1_to_1000 WHERE name = '%s'
          """);

  private final OwnServer own;
  private final RestClient admin;
  private final RestQueue target;

  HotDueWork(OwnServer own, TestDomain fixture) {
    this.own = own;
    admin = fixture.admin();
    target = RestQueue.in(fixture, Map.of());
  }

  /** Stores many rows, because the database reads small tables as a whole. */
  void fill(Statement statement) throws SQLException {
    ScheduleCalls.create(target, "text");
    Map<String, Object> item = Map.of("queue", target.name(), "payload", 1);
    admin
        .put(ScheduleCalls.schedule(target) + "-2", Map.of("at", ScheduleCalls.NEVER, "send", item))
        .expect(201);
    for (String insert : MORE_ROWS) {
      statement.execute(insert.formatted(target.domain()));
    }
    statement.execute(
        "ANALYZE TABLE schedule, schedule_content, schedule_occurrence, saga, saga_part");
  }

  /** Lets two schedules, one schedule and a deadline send. Changes sagas, and runs the timers. */
  void use() {
    change("schedule SET next_at = '2026-01-01', due_at = next_at WHERE name LIKE '%s%%'");
    awaitMessages(2);
    change("schedule SET next_at = '2026-01-02', due_at = next_at WHERE name = '%s'");
    awaitMessages(3);
    change("saga SET deadline_at = '2026-01-01', due_at = deadline_at WHERE name = '%s'");
    awaitMessages(4);
    admin.get(ScheduleCalls.schedule(target) + "/occurrences").expect(200);
    useSagas();
    runTimers();
  }

  private void useSagas() {
    List<?> begun =
        Stream.of("a", "b").map(id -> Map.of("saga", id, "ifRevision", 0, "data", 1)).toList();
    String domain = "/domains/" + target.domain();
    admin.post(domain + "/commands", Map.of("sagas", begun)).expect(200);
    admin.with("If-Match", "\"1\"").post(domain + "/sagas/a/cancel", "{}").expect(200);
  }

  private void runTimers() {
    change("schedule SET ended_at = '2020-01-01' WHERE name = 'more-1'");
    change("schedule_occurrence SET decided_at = '2020-01-01' LIMIT 1");
    change("saga SET finished_at = '2020-01-01' WHERE id = 1");
    try (Management management = own.management(0)) {
      Timers.trigger(management, "delete finished sagas");
      Timers.trigger(management, "delete old occurrences and ended schedules");
      Timers.trigger(management, "apply new time zone data");
    }
  }

  /** The comment keeps the statement out of the result. */
  private void change(String update) {
    own.executeBesideTheNodes("UPDATE /* test */ " + update.formatted(target.name()));
  }

  private void awaitMessages(int count) {
    await().atMost(Duration.ofMinutes(2)).until(() -> target.counter("storedMessages") == count);
  }
}
