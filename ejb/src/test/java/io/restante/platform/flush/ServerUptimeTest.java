package io.restante.platform.flush;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ServerUptimeTest {
  private final ServerUptime uptime = new ServerUptime();

  @Test
  void serverRunsSinceTheEndOfTheSecondOfItsStart() {
    assertThat(runsSince(1000, 1060, 500)).isEqualTo(441);
  }

  @Test
  void restartReplacesTheEarlierStart() {
    runsSince(1000, 1060, 500);

    assertThat(runsSince(1065, 1070, 510)).isEqualTo(506);
  }

  @Test
  void clockThatIsSetBackIsNoRestart() {
    runsSince(1000, 1060, 500);

    assertThat(runsSince(1000, 900, 510)).isEqualTo(441);
  }

  @Test
  void clockBeforeTheStartProvesOnlyThatTheServerRunsNow() {
    assertThat(runsSince(1000, 900, 500)).isEqualTo(500);
    assertThat(runsSince(1000, 910, 510)).isEqualTo(500);
  }

  /** All times are seconds. */
  private long runsSince(long startedIn, long serverTime, long nodeTime) {
    return uptime.runsSince(startedIn, SECONDS.toMillis(serverTime), SECONDS.toNanos(nodeTime))
        / SECONDS.toNanos(1);
  }
}
