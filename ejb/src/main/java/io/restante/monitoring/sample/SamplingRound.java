package io.restante.monitoring.sample;

import java.time.Duration;
import java.time.Instant;

/**
 * Records when samples were first and last taken: the row of table {@code sample_round}. In a
 * round, one node samples all resources for one minute.
 *
 * @param firstAt null before the first round, as is {@code lastAt}
 * @param comparable whether the growth of counters since the last round is real
 */
record SamplingRound(Instant firstAt, Instant lastAt, boolean comparable) {
  static final SamplingRound NONE = new SamplingRound(null, null, false);

  /**
   * Returns true if a minute needs no round. The clock of another node may be a moment ahead. If
   * the last round is further ahead, the clock was set back, and the rounds continue.
   */
  boolean covers(Instant minute) {
    return minute.equals(lastAt) || minute.plus(SampleResolution.MINUTE.length()).equals(lastAt);
  }

  /** Returns how many minutes a round includes: more than one if no node has run the others. */
  long minutesUntil(Instant minute) {
    return lastAt == null ? 1 : Math.max(1, Duration.between(lastAt, minute).toMinutes());
  }

  SamplingRound next(Instant minute) {
    return new SamplingRound(
        firstAt == null || minute.isBefore(firstAt) ? minute : firstAt, minute, true);
  }
}
