package io.restante.test.overview;

import static org.awaitility.Awaitility.await;

import io.restante.test.harness.TestServer;
import io.restante.test.request.Rows;
import io.restante.test.start.Timers;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;

/** The rounds of samples on the shared server. */
public final class Rounds {
  private Rounds() {}

  /**
   * Moves the clock to the start of a later minute, and waits for its samples. Returns the minute.
   */
  public static Instant runAfter(Duration time) {
    Instant minute = TestServer.now().plus(time).truncatedTo(ChronoUnit.MINUTES);
    TestServer.moveClockTo(minute.plusSeconds(1));
    await()
        .atMost(Duration.ofSeconds(30))
        .pollInterval(Duration.ofMillis(100))
        .until(
            () -> {
              Timers.trigger("store samples");
              return Rows.count(
                      "SELECT COUNT(*) FROM sample_round WHERE last_at = ?",
                      LocalDateTime.ofInstant(minute, ZoneOffset.UTC))
                  == 1;
            });
    return minute;
  }

  /** Runs a round in the next minute. */
  public static Instant next() {
    return runAfter(Duration.ofMinutes(1));
  }

  /** Runs the next round with the current number of envelopes in each domain. */
  public static void nextWithGauges() {
    Timers.trigger("read the gauges of resources");
    next();
  }

  /** Runs a first round, also if an earlier test has left the last round in the future. */
  public static Instant begin() {
    Rows.change("REPLACE INTO sample_round (slot, comparable) VALUES (1, FALSE)");
    return next();
  }
}
