package io.restante.installation.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class HeartbeatSilenceTest {
  private static final Instant START = Instant.parse("2030-01-01T00:00:00Z");

  private Instant now = START;
  private HeartbeatSilence silence = HeartbeatSilence.begin(1, START);

  @Test
  void upgradeIsDueAfterAnHourOfChecksWithoutAHeartbeat() {
    checkFor(Duration.ofMinutes(60).minusSeconds(10));
    assertThat(isDue()).isFalse();
    assertThat(silence.completesAt()).isEqualTo(START.plus(Duration.ofHours(1)));

    checkFor(Duration.ofSeconds(10));

    assertThat(isDue()).isTrue();
  }

  @Test
  void heartbeatBeginsTheHourAgain() {
    checkFor(Duration.ofMinutes(59));

    silence = silence.check(2, now);

    assertThat(silence.completesAt()).isEqualTo(now.plus(Duration.ofHours(1)));
  }

  @Test
  void outageOfTheDatabaseDoesNotCount() {
    checkFor(Duration.ofMinutes(20));

    checkAfter(Duration.ofHours(5));

    assertThat(isDue()).isFalse();
    assertThat(silence.completesAt()).isEqualTo(now.plus(Duration.ofMinutes(40)));
  }

  @Test
  void clockThatIsSetBackNeitherShortensNorLengthensTheHour() {
    checkFor(Duration.ofMinutes(20));

    checkAfter(Duration.ofDays(-8));

    assertThat(silence.completesAt()).isEqualTo(now.plus(Duration.ofMinutes(40)));
  }

  private void checkFor(Duration time) {
    for (long seconds = 0; seconds < time.toSeconds(); seconds += 10) {
      checkAfter(Duration.ofSeconds(10));
    }
  }

  private void checkAfter(Duration gap) {
    now = now.plus(gap);
    silence = silence.check(silence.heartbeats(), now);
  }

  private boolean isDue() {
    return silence.hasLasted(HeartbeatSilence.UNTIL_COMPLETION);
  }
}
