package io.restante.test.transfer;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.contract.ResourceRows;
import io.restante.test.fixture.TestPrincipal;
import io.restante.test.harness.Metrics;
import io.restante.test.harness.StoppedClock;
import io.restante.test.harness.TestServer;
import io.restante.test.queue.QueueBooks;
import io.restante.test.queue.RestQueue;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Forwards whose target fails. The clock is stopped, so that each probe begins when the test allows
 * it.
 */
@Tag("slow")
class BackOffIT extends ForwardCase {

  private final Instant start = TestServer.now().truncatedTo(ChronoUnit.SECONDS).plusSeconds(1);

  @BeforeEach
  void stopClock() {
    StoppedClock.at(start);
  }

  @AfterEach
  void releaseClock() {
    StoppedClock.release();
    TestServer.resetClock();
  }

  @Test
  void waitDoublesUpToFiveMinutesAndAPutEndsIt() {
    forward(source, target).expect(201);
    deleteQueue(target);
    source.enqueue("m1").expect(201);
    awaitNextProbeAt(1);
    setClock(1);
    awaitNextProbeAt(3);
    setClock(3);
    awaitNextProbeAt(7);
    ResourceRows.of("queue", source.domain(), source.name())
        .change("UPDATE queue_forward SET failures = 64 WHERE queue_id = %d");
    setClock(7);
    awaitNextProbeAt(307);

    target.put(Map.of()).expect(201);
    setClock(306);
    awaitOtherForward();
    assertThat(source.state("m1")).isEqualTo("READY");
    assertThat(Instant.parse(failing(source).path("since").asText())).isEqualTo(start);

    assertThat(forward(source, target).expect(200).json().has("failing")).isFalse();
    awaitEmpty(source);
  }

  @Test
  void fullTargetLosesNothing() {
    target.put(Map.of("maxStoredMessages", 2)).expect(200);
    forward(source, target).expect(201);

    requireRecovery(
        "RESOURCE_EXHAUSTED", () -> target.put(Map.of("maxStoredMessages", 1_000)).expect(200));
  }

  @Test
  void inconsistentTargetLosesNothing() {
    forward(source, target).expect(201);
    ResourceRows.of("queue", target.domain(), target.name())
        .change(
            "UPDATE queue_counter SET inconsistent_since = UTC_TIMESTAMP(3) WHERE queue_id = %d");
    Map<String, String> queue = Map.of("domain", target.domain(), "queue", target.name());

    requireRecovery(
        "RECOVERY_REQUIRED", () -> berlin.admin().post("/admin/check/repair", queue).expect(200));
  }

  @Test
  void deletedTargetLosesNothing() {
    forward(source, target).expect(201);
    deleteQueue(target);

    requireRecovery("NOT_FOUND", () -> target.put(Map.of()).expect(201));
  }

  @Test
  void correctionOfADeletedTargetParksNothing() {
    RestQueue other = RestQueue.in(berlin, Map.of());
    forward(source, target).expect(201);
    deleteQueue(target);
    source.enqueue("m1").expect(201);
    awaitFailing(source, "NOT_FOUND");

    forward(source, other).expect(200);

    awaitEmpty(source);
    assertThat(other.drain()).containsExactly("m1");
  }

  @Test
  void backOffEndsWhenNoMessageIsLeftToSend() {
    forward(source, target).expect(201);
    deleteQueue(target);
    source.enqueue("m1").expect(201);
    awaitNextProbeAt(1);
    assertThat(source.drain()).containsExactly("m1");

    setClock(1);

    eventually(() -> assertThat(failing(source)).isEmpty());
  }

  @Test
  void backOffContinuesWhileAMessageIsLeased() {
    forward(source, target).expect(201);
    deleteQueue(target);
    source.enqueue("m1").expect(201);
    awaitNextProbeAt(1);
    RestQueue.Given leased = source.take();

    setClock(2);

    awaitNextProbeAt(2);
    source.result("release", leased);
    awaitNextProbeAt(4);
  }

  @Test
  void revokedGrantOnTheTargetLosesNothing() {
    requireRecoveryWithout("queue:enqueue");
  }

  @Test
  void revokedGrantOnTheSourceLosesNothing() {
    requireRecoveryWithout("queue:consume");
  }

  @Test
  void revokedGrantToOperateLosesNothing() {
    requireRecoveryWithout("transfer:operate");
  }

  @Test
  void wrongSettingParksOneBatchInAProbeAndOneRedriveSendsItAgain() {
    List<String> ids = ids("m", 251);
    target.enqueueAll(ids);
    source.enqueue("m0").expect(201);
    forward(source, target).expect(201);
    awaitFailing(source, "CONFLICT");
    source.enqueueAll(ids.subList(1, 251));

    setClock(1);
    awaitNextProbeAt(3);

    assertThat(source.counter("deadLetterMessages")).isEqualTo(101);
    forward(source, target, Map.of("prefix", "paris.")).expect(200);
    paris
        .admin()
        .post(
            source.path() + "/dead-letters/redrive",
            Map.of("filter", Map.of("reason", "CONFLICT"), "max", 101))
        .expect(202);
    TestServer.moveClockTo(start.plusSeconds(60));
    StoppedClock.release();
    awaitEmpty(source);
    assertThat(target.counter("storedMessages")).isEqualTo(502);
  }

  @Test
  void metricsCountTheOutcomesAndTheFailingForwards() {
    awaitOtherForward();
    target.put(Map.of("maxStoredMessages", 3)).expect(200);
    target.enqueue("m0").expect(201);
    source.enqueueAll(ids("m", 6));
    double acked = Metrics.of(metricOf("ACKED"));
    double parked = Metrics.of(metricOf("PARKED"));
    double released = Metrics.of(metricOf("RELEASED"));

    forward(source, target).expect(201);

    eventually(() -> assertThat(Metrics.of("restante_transfer_failing")).isEqualTo(1));
    assertThat(Metrics.of(metricOf("PARKED"))).isEqualTo(parked + 1);
    assertThat(Metrics.of(metricOf("ACKED"))).isEqualTo(acked + 2);
    assertThat(Metrics.of(metricOf("RELEASED"))).isEqualTo(released + 3);
    deleteForward(source).expect(204);
    eventually(() -> assertThat(Metrics.of("restante_transfer_failing")).isZero());
  }

  private void requireRecoveryWithout(String capability) {
    TestPrincipal operator = paris.principal(grants());
    forward(source.as(operator), target).expect(201);
    paris.replaceGrants(operator, grants(capability));

    requireRecovery("FORBIDDEN", () -> paris.replaceGrants(operator, grants()));
  }

  private void requireRecovery(String code, Runnable repair) {
    List<String> ids = ids("m", 50);
    source.enqueueAll(ids);
    awaitFailing(source, code);

    repair.run();
    setClock(600);

    awaitEmpty(source);
    eventually(() -> assertThat(failing(source)).isEmpty());
    assertThat(target.drain()).containsExactlyInAnyOrderElementsOf(ids);
    QueueBooks.requireRight(source);
  }

  private void setClock(int second) {
    StoppedClock.at(start.plusSeconds(second));
  }

  private void awaitNextProbeAt(int second) {
    eventually(
        () ->
            assertThat(failing(source).findValuesAsText("nextAt"))
                .map(Instant::parse)
                .containsExactly(start.plusSeconds(second)));
  }
}
