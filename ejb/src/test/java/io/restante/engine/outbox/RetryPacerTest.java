package io.restante.engine.outbox;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class RetryPacerTest {
  private static final Duration INTERVAL = Duration.ofMillis(10);

  private final AtomicLong nanos = new AtomicLong(-5);
  private final RetryPacer pacer = new RetryPacer(INTERVAL, nanos::get);

  @Test
  void backlogOfOneTargetIsSpreadAndDelaysNoOther() {
    for (int i = 0; i < 6_000; i++) {
      assertThat(pacer.nextPause(1)).isEqualTo(INTERVAL.multipliedBy(i));
    }
    assertThat(pacer.nextPause(2)).isZero();

    nanos.addAndGet(Duration.ofMinutes(2).toNanos());

    assertThat(pacer.nextPause(1)).isZero();
  }
}
