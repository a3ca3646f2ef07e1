package io.restante.queue.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import io.restante.queue.Policies;
import io.restante.queue.QueuePolicy;
import io.restante.queue.message.QueueCounterRow;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class QueueTest {
  private static final Instant T0 = Instant.parse("2026-01-01T00:00:00Z");

  private final Queue queue = new Queue(1, "orders", policy(10_000), T0);
  private final QueueCounterRow counters = new QueueCounterRow(1);

  @Test
  void limitBelowTheSizeOfAStoredMessageIsRefused() {
    counters.store(200);
    counters.store(50);

    assertThatThrownBy(() -> queue.change(policy(199), counters, () -> 200))
        .isInstanceOfSatisfying(
            RestanteException.class,
            refusal -> assertThat(refusal.code()).isEqualTo(ErrorCode.CONFLICT))
        .hasMessageContaining("200 bytes that could never be leased");

    assertThat(queue.policy().maxInFlightBytes()).isEqualTo(10_000);
    queue.change(policy(200), counters, () -> 200);
    assertThat(queue.policy().maxInFlightBytes()).isEqualTo(200);
  }

  @Test
  void largestMessageIsLookedUpOnlyIfItMayBeTooLarge() {
    queue.change(policy(100), counters, QueueTest::notLookedUp);
    counters.store(90);
    queue.change(policy(90), counters, QueueTest::notLookedUp);
    queue.change(policy(90), counters, QueueTest::notLookedUp);
    queue.change(policy(50L << 20), counters, QueueTest::notLookedUp);
    counters.store(30 << 20);
    queue.change(policy(20L << 20), counters, QueueTest::notLookedUp);
    assertThat(queue.policy().maxInFlightBytes()).isEqualTo(20 << 20);
  }

  private static int notLookedUp() {
    throw new AssertionError("The largest message must not be looked up.");
  }

  private static QueuePolicy policy(long inFlight) {
    return Policies.ofBytes(1L << 30, inFlight, null, 50);
  }
}
