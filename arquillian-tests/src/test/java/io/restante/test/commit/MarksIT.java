package io.restante.test.commit;

import static io.restante.test.commit.Steps.COMMITTED;
import static io.restante.test.jms.Application.patiently;
import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.Metrics;
import io.restante.test.harness.TestServer;
import io.restante.test.queue.HeldQueue;
import io.restante.test.queue.QueueBooks;
import io.restante.test.queue.RestQueue;
import io.restante.test.queue.RestQueue.Given;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An acknowledgement at the commit marks its message, and a batch finishes it. */
@Tag("slow")
class MarksIT extends OnSharedServer {
  private final RestQueue source = queue(Map.of());
  private final RestQueue replies = queue(Map.of());

  @Test
  @SuppressWarnings("try") // The locks are only held.
  void commitNeedsNoLockAndReadersSeeItAtOnce() throws SQLException {
    Given message = leased(source, 60);

    try (HeldQueue in = new HeldQueue(source);
        HeldQueue out = new HeldQueue(replies)) {
      String reply = steps.commit(Step.answering(source, message, replies)).get(0);

      assertThat(rows(message)).hasSize(1);
      assertThat(source.state(message.id())).isEqualTo("ACKED");
      assertThat(listed("ACKED")).containsExactly(message.id());
      assertThat(listed("LEASED")).isEmpty();
      source.payload(message.id()).expect(404);
      assertThat(source.counter("inFlightMessages")).isOne();
      assertThat(replies.state(reply)).isEqualTo("READY");
      assertThat(replies.payload(reply).expect(200).text("payload")).isEqualTo(message.id());
      assertThat(replies.counter("readyMessages")).isOne();
      assertThat(replies.counter("storedMessages")).isZero();
      assertThat(Steps.faults(source)).isEmpty();
      assertThat(Steps.faults(replies)).isEmpty();
    }

    patiently()
        .until(
            () -> source.counter("storedMessages") == 0 && replies.counter("storedMessages") == 1);
    assertThat(source.inspect(message.id()).json().path("stateVersion").asInt()).isEqualTo(3);
    QueueBooks.requireRight(source);
    QueueBooks.requireRight(replies);
  }

  private List<String> listed(String state) {
    return source
        .caller()
        .get(source.path() + "/messages?state=" + state)
        .expect(200)
        .json()
        .findValuesAsText("messageId");
  }

  @Test
  void firstTransactionTakesTheLockAndGivesTheQueueItsGate() {
    RestQueue fresh = RestQueue.in(domain, Map.of());
    long locked = steps.writes(true);
    long unlocked = steps.writes(false);

    steps.commit(new Step().ack(fresh, leased(fresh, 60)));
    assertThat(steps.writes(true)).isEqualTo(locked + 1);

    patiently()
        .untilAsserted(
            () -> {
              steps.commit(new Step().ack(fresh, leased(fresh, 60)));
              assertThat(steps.writes(false)).isGreaterThan(unlocked);
            });
  }

  @Test
  void lostLeaseFailsTheCommitAndLeavesNothing() {
    Given cancelled = leased(source, 60);
    source.act("cancel", cancelled.id()).expect(200);
    Given acknowledged = leased(source, 60);
    steps.commit(new Step().ack(source, acknowledged));
    Given twice = leased(source, 60);

    assertThat(steps.run(Step.answering(source, cancelled, replies))).isEqualTo("STALE_LEASE");
    assertThat(steps.run(Step.answering(source, acknowledged, replies))).isEqualTo("STALE_LEASE");
    assertThat(steps.run(Step.answering(source, twice, replies).ack(source, twice)))
        .isEqualTo("STALE_LEASE");
    assertThat(steps.run(Step.answering(replies, twice, replies))).isEqualTo("TOKEN_INVALID");
    assertThat(steps.run(Step.answering(source, twice, replies).rollback()))
        .isEqualTo("RollbackException");
    assertThat(steps.run(new Step().rollback().ack(source, twice))).isEqualTo("RollbackException");

    assertThat(source.state(twice.id())).isEqualTo("LEASED");
    assertThat(List.of(cancelled, acknowledged, twice))
        .allMatch(message -> rows(message).isEmpty());
    assertThat(Steps.takeAll(replies)).isEmpty();
  }

  @Test
  @SuppressWarnings("try") // The lock keeps the timer from ending the lease.
  void expiredLeaseFailsTheCommit() throws SQLException {
    Given message = leased(source, 3);

    try (HeldQueue held = new HeldQueue(source)) {
      patiently().until(() -> TestServer.now().isAfter(Instant.parse(message.leaseUntil())));
      assertThat(steps.run(Step.answering(source, message, replies))).isEqualTo("LEASE_EXPIRED");
    }

    assertThat(rows(message)).isEmpty();
  }

  @Test
  void deletedQueueFailsTheCommit() {
    Given message = leased(source, 60);
    source.delete(true).expect(204);

    assertThat(steps.run(Step.answering(source, message, replies))).isEqualTo("NOT_FOUND");
  }

  @Test
  void otherSettlementsWaitForTheCommitAndAreThenStale() {
    Given message = leased(source, 60);
    Supplier<Steps.Outcome> commit = steps.hang(new Step().ack(source, message));
    CompletableFuture<String> overRest =
        CompletableFuture.supplyAsync(() -> source.result("nack", message));

    assertThat(source.result("ack", leased(source, 60))).isEqualTo("ACKED");
    CompletableFuture<Steps.Outcome> ofBean = steps.start(new Step().settle(source, message));
    assertThat(overRest).isNotDone();
    assertThat(commit.get().code()).isEqualTo(COMMITTED);

    assertThat(overRest.join()).isEqualTo("STALE_LEASE");
    assertThat(ofBean.join().code()).isEqualTo("STALE_LEASE");
    assertThat(source.state(message.id())).isEqualTo("ACKED");
  }

  @Test
  void transactionThatHangsBeforeItsCommitDelaysNoSenderAndNoConsumer() {
    Given message = leased(source, 5);
    Supplier<Steps.Outcome> commit = steps.hang(Step.answering(source, message, replies));
    double waits = Metrics.ofPipeline("queue", "contended_total");
    double repetitions = Metrics.ofPipeline("queue", "repetitions_total");
    long locked = steps.writes(true);

    // A wait for one of its locks would fail after five seconds, and count as a repetition.
    patiently()
        .pollInterval(Duration.ofMillis(250))
        .during(Duration.ofSeconds(20))
        .until(
            () -> {
              Given other = leased(source, 60);
              assertThat(source.result("renew", other)).isEqualTo("LEASED");
              steps.commit(Step.answering(source, other, replies));
              assertThat(source.result("ack", leased(source, 60))).isEqualTo("ACKED");
              replies.enqueue(TestDomain.unique("r"), Map.of("payload", "over REST")).expect(201);
              assertThat(Steps.takeAll(replies)).containsExactly(other.id(), "over REST");
              return true;
            });
    assertThat(source.result("renew", message)).isEqualTo("UNAVAILABLE");
    assertThat(Steps.faults(source)).isEmpty();
    assertThat(commit.get().code()).isEqualTo(COMMITTED);

    assertThat(Metrics.ofPipeline("queue", "contended_total")).isEqualTo(waits);
    assertThat(Metrics.ofPipeline("queue", "repetitions_total")).isEqualTo(repetitions);
    assertThat(steps.writes(true)).isEqualTo(locked);
    assertThat(Steps.takeAll(replies)).containsExactly(message.id());
    assertThat(Steps.takeAll(source)).isEmpty();
    assertThat(source.counter("storedMessages")).isZero();
  }

  @Test
  void nextMessageOfAKeyFollowsTheCommit() {
    RestQueue strict = queue(Map.of("ordering", "STRICT_PER_KEY"));
    List.of("a", "b", "c").forEach(id -> strict.enqueueOrdered(id, "key").expect(201));
    long unlocked = steps.writes(false);

    for (String id : List.of("a", "b", "c")) {
      Given message = strict.take();
      assertThat(message.id()).isEqualTo(id);
      steps.commit(new Step().ack(strict, message));
    }

    assertThat(steps.writes(false)).isEqualTo(unlocked + 3);
  }
}
