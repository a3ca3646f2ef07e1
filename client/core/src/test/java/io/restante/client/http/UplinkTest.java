package io.restante.client.http;

import static java.time.Duration.ZERO;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class UplinkTest {
  private static final Duration TIMEOUT = ofSeconds(30);
  private static final int LARGEST = 6 << 20;

  @Test
  void aCallerWaitsForItsUploadButAtMostFourTimeouts() {
    assertThat(Uplink.timeOfCall(200_000, TIMEOUT)).hasSeconds(100);
    assertThat(Uplink.timeOfCall(LARGEST, TIMEOUT)).hasSeconds(120);
  }

  @Test
  void onlyTheLastEndpointGetsTheTimeOfAnUpload() {
    CallTime time = new CallTime(0, TIMEOUT, ZERO, 2);
    long first = time.endOfAttempt(0, ofSeconds(100));
    time.timedOut();

    assertThat(Duration.ofNanos(first)).hasSeconds(15);
    assertThat(Duration.ofNanos(time.endOfAttempt(first, ofSeconds(100)))).hasSeconds(115);
  }

  @Test
  void timeInTheBackgroundGrowsWithTimeoutsAndShrinksWithFastAnswers() {
    Uplink uplink = new Uplink();
    for (int i = 0; i < 10; i++) {
      uplink.timedOut(LARGEST);
    }
    uplink.answered(LARGEST, TIMEOUT, ofMinutes(26));
    assertThat(uplink.timeInBackground(LARGEST, TIMEOUT)).hasMinutes(32);

    uplink.answered(LARGEST, TIMEOUT, ofSeconds(1));
    assertThat(uplink.timeInBackground(LARGEST, TIMEOUT)).hasMinutes(16);
  }
}
