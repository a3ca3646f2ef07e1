package io.restante.platform.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RateLimitedLogTest {

  private final List<String> lines = new ArrayList<>();
  private final AtomicLong now = new AtomicLong();
  private final RateLimitedLog log = new RateLimitedLog(lines::add, now::get);

  @Test
  void floodOfOneSubjectHidesNoOther() {
    IntStream.range(0, 5_000).forEach(i -> log.warn("busy", () -> "Busy."));
    log.warn("rare", () -> "Rare.");

    assertThat(lines)
        .hasSize(11)
        .endsWith("Rare. Lines of this kind that were left out before: 4990.");
  }

  @Test
  void allSubjectsHaveALimitInEachMinute() {
    IntStream.range(0, 5_000).forEach(i -> log.warn(i, () -> "Line."));
    assertThat(lines).hasSize(1_000);

    now.addAndGet(Duration.ofMinutes(1).toNanos());
    log.warn(1, () -> "Next.");

    assertThat(lines).hasSize(1_001);
  }
}
