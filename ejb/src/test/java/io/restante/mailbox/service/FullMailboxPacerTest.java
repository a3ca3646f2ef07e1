package io.restante.mailbox.service;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class FullMailboxPacerTest {
  private final AtomicLong nanos = new AtomicLong(-5);
  private final FullMailboxPacer pacer = new FullMailboxPacer(nanos::get);

  @Test
  void backlogOfOneMailboxIsSpreadAndDelaysNoOther() {
    for (int i = 0; i < 6_000; i++) {
      assertThat(pacer.nextPause(1)).isEqualTo(FullMailboxPacer.INTERVAL.multipliedBy(i));
    }
    assertThat(pacer.nextPause(2)).isZero();

    nanos.addAndGet(Duration.ofMinutes(2).toNanos());

    assertThat(pacer.nextPause(1)).isZero();
  }
}
