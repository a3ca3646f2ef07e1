package io.restante.client.http;

import static java.time.Duration.ZERO;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class CallTimeTest {
  @Test
  void theOnlyEndpointGetsAllTheTime() {
    assertEnds(new CallTime(0, ofSeconds(30), ofSeconds(20), 1), 50, 50);
  }

  @Test
  void silentEndpointsGetEqualParts() {
    assertEnds(new CallTime(0, ofSeconds(30), ZERO, 3), 10, 20, 30, 30);
  }

  @Test
  void eachEndpointMayHoldALongPollForItsWholeWait() {
    assertEnds(new CallTime(0, ofSeconds(30), ofSeconds(20), 2), 35, 70, 70);
  }

  private static void assertEnds(CallTime time, int... seconds) {
    long now = 0;
    for (int expected : seconds) {
      now = time.endOfAttempt(now);
      assertThat(Duration.ofNanos(now)).hasSeconds(expected);
      time.timedOut();
    }
  }
}
