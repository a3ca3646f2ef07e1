package io.restante.web.connection;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RetryDelaysTest {
  private final AtomicLong now = new AtomicLong(-7);
  private final RetryDelays delays = new RetryDelays(now::get);

  @Test
  void fewReceiversReturnSoon() {
    assertThat(secondsOf(100)).containsOnly(1L);
    assertThat(secondsOf(800)).allMatch(seconds -> seconds <= 5);
  }

  @Test
  void fleetReturnsOverTwentySeconds() {
    assertThat(secondsOf(10_000).stream().distinct())
        .hasSize(20)
        .allMatch(seconds -> seconds >= 1 && seconds <= 20);
  }

  @Test
  void rangeShrinksOnceTheFleetHasReturned() {
    secondsOf(100_000);

    now.addAndGet(Duration.ofSeconds(20).toNanos());

    assertThat(secondsOf(100)).containsOnly(1L);
  }

  private List<Long> secondsOf(int refusals) {
    return Stream.generate(delays::next).limit(refusals).map(Duration::toSeconds).toList();
  }
}
