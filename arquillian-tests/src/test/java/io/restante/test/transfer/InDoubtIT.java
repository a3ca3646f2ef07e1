package io.restante.test.transfer;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.contract.ResourceRows;
import io.restante.test.harness.StoppedClock;
import io.restante.test.harness.TestServer;
import io.restante.test.queue.RestQueue;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Messages that a target could store twice. The clock is stopped, so that no probe runs during a
 * change.
 */
@Tag("slow")
class InDoubtIT extends ForwardCase {

  private static final Duration DOUBT_AFTER = Duration.ofDays(25);

  private final Instant start = TestServer.now().truncatedTo(ChronoUnit.SECONDS).plusSeconds(1);

  @BeforeEach
  void leaveOneTriedAndOneUntriedMessage() {
    StoppedClock.at(start);
    forward(source, target).expect(201);
    deleteQueue(target);
    source.enqueue("tried").expect(201);
    awaitFailing(source, "NOT_FOUND");
    // A refusal causes no doubt. This is the row after a batch whose answer was lost.
    ResourceRows.of("queue", source.domain(), source.name())
        .change("UPDATE queue_message SET forward_fence = fence WHERE queue_id = %d");
    source.enqueue("untried").expect(201);
    // The lease of another consumer causes no doubt.
    RestQueue.deliveries(source.receive(Map.of("maxMessages", 2)))
        .forEach(delivery -> source.result("release", delivery));
    target.put(Map.of()).expect(201);
  }

  @AfterEach
  void releaseClock() {
    StoppedClock.release();
    TestServer.resetClock();
  }

  @Test
  void oldMessageIsInDoubt() {
    StoppedClock.at(start.plus(DOUBT_AFTER).plusSeconds(1));

    requireParkedUntilRedriven(target, "");
  }

  @Test
  void youngerMessageIsSentAlsoAfterAPutOfTheSameTarget() {
    source.as(paris.admin()).pause().expect(200);
    StoppedClock.at(start.plus(DOUBT_AFTER).minusSeconds(1));
    forward(source, target).expect(200);
    source.as(paris.admin()).resume().expect(200);

    awaitEmpty(source);
    assertThat(target.drain()).containsExactlyInAnyOrder("tried", "untried");
  }

  @Test
  void changedTargetCausesDoubt() {
    RestQueue other = RestQueue.in(berlin, Map.of());

    forward(source, other).expect(200);

    requireParkedUntilRedriven(other, "");
    assertThat(target.drain()).isEmpty();
  }

  @Test
  void changedPrefixCausesDoubt() {
    forward(source, target, Map.of("prefix", "paris.")).expect(200);

    requireParkedUntilRedriven(target, "paris.");
  }

  @Test
  void newForwardAfterADeleteCausesDoubt() {
    deleteForward(source).expect(204);
    forward(source, target).expect(201);

    requireParkedUntilRedriven(target, "");
  }

  private void requireParkedUntilRedriven(RestQueue to, String prefix) {
    awaitParked(source, "tried", "IN_DOUBT");
    awaitState(source, "untried", "ACKED");
    assertThat(to.drain()).containsExactly(prefix + "untried");

    source.act("redrive", "tried").expect(200);

    awaitEmpty(source);
    assertThat(to.drain()).containsExactly(prefix + "tried");
  }
}
