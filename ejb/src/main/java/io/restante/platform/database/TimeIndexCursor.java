package io.restante.platform.database;

import java.time.Duration;
import java.time.Instant;

/**
 * Chooses where the next search of a {@link TimeIndex} begins, so that the search skips deleted
 * entries. A search begins a margin before the first entry that the last search found. The margin
 * covers transactions that were open then, and clocks that differ.
 *
 * <p>Some searches begin at the start of the index, so that no entry is missed for good. There is
 * one at least every minute, and more of them as long as they take less than a hundredth of the
 * time. If there is no snapshot, nearly every search is one.
 */
final class TimeIndexCursor {
  static final Instant INDEX_START = Instant.EPOCH;

  private static final long MAX_RESCAN_INTERVAL_NANOS = Duration.ofMinutes(1).toNanos();
  private static final int RESCAN_INTERVAL_FACTOR = 100;

  private final Duration margin;
  private Instant first = INDEX_START;
  private long searched;
  private long pause;

  /**
   * @param nanos the time of a {@link io.restante.platform.time.Ticker}, as in all methods
   */
  TimeIndexCursor(Duration margin, long nanos) {
    this.margin = margin;
    searched = nanos;
  }

  /**
   * Returns the time at which the search begins.
   *
   * @param until the end of the search. It is earlier than the last one if the clock was set back
   */
  synchronized Instant next(Instant until, long nanos) {
    if (nanos - searched >= pause) {
      return INDEX_START;
    }
    return (first.isBefore(until) ? first : until).minus(margin);
  }

  /**
   * Records a search.
   *
   * @param from the time that {@link #next} returned for the search
   * @param found the first time in the index. No entry is earlier
   */
  synchronized void found(Instant from, Instant found, long begin, long end) {
    first = found;
    if (from.equals(INDEX_START)) {
      searched = end;
      pause = Math.min(MAX_RESCAN_INTERVAL_NANOS, RESCAN_INTERVAL_FACTOR * (end - begin));
    }
  }
}
