package io.restante.database;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class OutageTest {
  private long now;
  private final Outage outage = new Outage(() -> now);

  @Test
  void outageHasOneLineAtItsBeginningAndOneAtItsEnd() {
    assertThat(outage.committed()).isEmpty();
    assertThat(outage.failed("A batch failed")).get().asString().contains("A batch failed");
    now += Duration.ofMinutes(1).toNanos();
    assertThat(outage.failed("A timer failed")).isEmpty();
    assertThat(outage.committed()).as("a commit between failures").isEmpty();

    now += Outage.QUIET.toNanos();

    assertThat(outage.committed()).get().asString().endsWith("Failures: 2 within 60 s.");
    assertThat(outage.committed()).isEmpty();
    assertThat(outage.failed("A batch failed")).isPresent();
  }
}
