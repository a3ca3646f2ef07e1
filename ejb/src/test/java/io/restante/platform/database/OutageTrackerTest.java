package io.restante.platform.database;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class OutageTrackerTest {
  private long now;
  private final OutageTracker outage = new OutageTracker(() -> now);

  @Test
  void outageHasOneLineAtItsBeginningAndOneAtItsEnd() {
    assertThat(outage.committed()).isEmpty();
    assertThat(outage.failed("A batch failed")).get().asString().contains("A batch failed");
    now += Duration.ofMinutes(1).toNanos();
    assertThat(outage.failed("A timer failed")).isEmpty();
    assertThat(outage.committed()).as("a commit between failures").isEmpty();

    now += OutageTracker.RECOVERY_DELAY.toNanos();

    assertThat(outage.committed()).get().asString().endsWith("Failures: 2 within 60 s.");
    assertThat(outage.committed()).isEmpty();
    assertThat(outage.failed("A batch failed")).isPresent();
  }
}
