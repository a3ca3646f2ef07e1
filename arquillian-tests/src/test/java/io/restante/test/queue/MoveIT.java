package io.restante.test.queue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.restante.test.fixture.TestDomain;
import io.restante.test.fixture.TestPrincipal;
import io.restante.test.harness.Reply;
import io.restante.test.request.Refusals;
import io.restante.test.request.Rows;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Redrives to another queue, and of messages that wait for room among the dead letters. */
class MoveIT {
  private final TestDomain domain = TestDomain.newDomain();
  private final RestQueue source = RestQueue.in(domain, Map.of());
  private final RestQueue target = RestQueue.in(domain, Map.of());
  private final Map<String, ?> all = Map.of("max", 1_000, "to", target.name());

  @AfterEach
  void requireConsistentQueues() {
    QueueBooks.requireRight(source);
    QueueBooks.requireRight(target);
  }

  @Test
  void messageMovesWithItsContentAndExpiry() {
    source
        .enqueue(
            "m", Map.of("headers", Map.of("kind", "order"), "expiresAt", "2099-01-01T00:00:00Z"))
        .expect(201);
    source.parkAll();
    String content = source.payload("m").text();

    Reply moved = move(source, "m", target.name()).expect(200);

    assertThat(List.of(moved.text("state"), moved.text("reason")))
        .containsExactly("CANCELLED", "MOVED");
    assertThat(source.counter("storedMessages")).isZero();
    assertThat(target.payload("m").text()).isEqualTo(content);
    assertThat(target.inspect("m").text("expiresAt")).startsWith("2099-01-01");
    assertThat(target.take().attempt()).isEqualTo(1);
    assertThat(domain.audit("message.redrive").get(0).path("detail").asText())
        .endsWith("to " + target.name());
  }

  @Test
  void refusedMessageStays() {
    source.enqueueAll(List.of("taken", "free"));
    source.parkAll();
    target.enqueue("taken").expect(201);
    source.enqueue("ready").expect(201);

    assertThat(move(source, "taken", target.name()).expect(409).text("detail"))
        .contains(target.name());
    Refusals.require(move(source, "ready", target.name()), 409, "CONFLICT");
    assertThat(move(source, "free", "unknown").expect(404).text("detail"))
        .contains("the queue unknown");
    assertThat(move(source, "free", source.name()).expect(400).text("detail"))
        .startsWith("to must");
    for (String other : List.of("queue:consume", "queue:enqueue")) {
      RestQueue partly =
          source.as(domain.principalWith("queue:inspect", "deadletter:redrive", other));
      Refusals.require(move(partly, "free", target.name()), 403, "FORBIDDEN");
      Refusals.require(partly.startRedrive(all), 403, "FORBIDDEN");
    }

    requireResult(source.awaitRedrive(start(source, all)), 1, 1);
    assertThat(source.state("taken")).isEqualTo("DEAD_LETTERED");
    assertThat(target.drain()).containsExactly("taken", "free");
  }

  @Test
  void pendingMessagesAreTakenOnlyOnRequest() {
    source.put(Map.of("maxDeadLetterMessages", 1)).expect(200);
    source.enqueueAll(List.of("m1", "m2", "m3", "m4"));
    source.parkAll();
    Map<String, ?> withPending = Map.of("max", 2, "to", target.name(), "includePending", true);

    assertThat(
            source
                .startRedrive(Map.of("max", 9, "dryRun", true, "includePending", true))
                .json()
                .path("redriven")
                .asInt())
        .isEqualTo(4);
    requireResult(source.awaitRedrive(start(source, withPending)), 2, 0);
    requireResult(source.awaitRedrive(start(source, all)), 0, 0);
    requireResult(
        source.awaitRedrive(start(source, Map.of("max", 9, "includePending", true))), 2, 0);

    assertThat(target.drain()).containsExactly("m1", "m2");
    assertThat(source.drain()).containsExactly("m3", "m4");
  }

  @Test
  @Tag("slow")
  void jobWaitsForRoomAndForItsGrantsButHoldsUpNoOtherJob() {
    source.enqueueAll(List.of("m1", "m2", "m3"));
    source.parkAll();
    target.put(Map.of("maxStoredMessages", 1)).expect(200);
    TestPrincipal operator = domain.principalWith("admin");
    String job = start(source.as(operator), all);
    await()
        .atMost(Duration.ofMinutes(1))
        .until(() -> source.redrive(job).path("redriven").asInt() == 1);

    domain.replaceGrants(operator, domain.grant("deadletter:redrive", "*"));
    target.put(Map.of("maxStoredMessages", 10)).expect(200);
    String nextAttempt =
        "SELECT UNIX_TIMESTAMP(next_at) * 1000 FROM queue_redrive WHERE redrive_id = '" + job + "'";
    long planned = Rows.count(nextAttempt);
    await().atMost(Duration.ofMinutes(1)).until(() -> Rows.count(nextAttempt) > planned);
    requireResult(source.awaitRedrive(start(source, Map.of("max", 1))), 1, 0);
    assertThat(target.counter("storedMessages")).isEqualTo(1);

    domain.replaceGrants(operator, domain.grant("admin", "*"));
    requireResult(source.awaitRedrive(job), 2, 0);
    assertThat(target.drain()).containsExactly("m1", "m3");
  }

  @Test
  @Tag("slow")
  void jobSkipsNothingIfItLosesAGrantDuringABatch() throws SQLException {
    source.enqueueAll(List.of("m1", "m2"));
    source.parkAll();
    TestPrincipal operator = domain.principalWith("admin");
    String job;
    try (HeldQueue held = new HeldQueue(target)) {
      job = start(source.as(operator), all);
      held.awaitWaiting(1);
      domain.replaceGrants(operator, domain.grant("deadletter:redrive", "*"));
    }
    String decided =
        "SELECT COUNT(*) FROM queue_redrive"
            + " WHERE redrive_id = ? AND COALESCE(refused_at, finished_at) IS NOT NULL";
    await().atMost(Duration.ofMinutes(1)).until(() -> Rows.count(decided, job) == 1);
    requireResult(source.redrive(job), 0, 0);

    domain.replaceGrants(operator, domain.grant("admin", "*"));
    requireResult(source.awaitRedrive(job), 2, 0);
    assertThat(target.drain()).containsExactly("m1", "m2");
  }

  private static Reply move(RestQueue from, String id, String to) {
    return from.caller()
        .post(from.path() + "/messages/" + id + "/redrive", from.withVersion(id, Map.of("to", to)));
  }

  private static String start(RestQueue queue, Map<String, ?> fields) {
    return queue.startRedrive(fields).expect(202).text("jobId");
  }

  private static void requireResult(JsonNode job, int redriven, int skipped) {
    assertThat(List.of(job.path("redriven").asInt(), job.path("skipped").asInt()))
        .containsExactly(redriven, skipped);
  }
}
