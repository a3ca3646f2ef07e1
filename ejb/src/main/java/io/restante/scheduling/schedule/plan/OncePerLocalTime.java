package io.restante.scheduling.schedule.plan;

import static java.time.ZoneOffset.UTC;

import java.time.Instant;
import java.time.LocalDateTime;
import java.time.zone.ZoneOffsetTransition;
import java.time.zone.ZoneRules;

/**
 * Converts each local time to one instant. A time that a clock change skips occurs at the end of
 * the gap. If a time exists twice, only the first one counts.
 */
record OncePerLocalTime(TimeSequence local, ZoneRules zone) implements TimeSequence {
  @Override
  public long ceiling(long time) {
    return instantOf(local.ceiling(latestLocalTime(time - 1) + 1));
  }

  @Override
  public long floor(long time) {
    return instantOf(local.floor(latestLocalTime(time)));
  }

  @Override
  public long count(long first, long last) {
    long count = countLocalTimes(first, last);
    ZoneOffsetTransition change = zone.nextTransition(Instant.ofEpochSecond(first - 1));
    while (change != null && change.toEpochSecond() <= last) {
      // All local times that fall on the end of a gap are one occurrence.
      count -= Math.max(0, countLocalTimes(change.toEpochSecond(), change.toEpochSecond()) - 1);
      change = zone.nextTransition(change.getInstant());
    }
    return count;
  }

  @Override
  public boolean isMoved(long time) {
    long shown = latestLocalTime(time);
    return countLocalTimes(time, time) > 0 && local.count(shown, shown) == 0;
  }

  private long countLocalTimes(long first, long last) {
    return local.count(latestLocalTime(first - 1) + 1, latestLocalTime(last));
  }

  /** Returns the latest local time that the clock has shown up to this instant. */
  private long latestLocalTime(long time) {
    LocalDateTime shown =
        LocalDateTime.ofEpochSecond(time, 0, zone.getOffset(Instant.ofEpochSecond(time)));
    ZoneOffsetTransition overlap = zone.getTransition(shown);
    boolean isRepeated = overlap != null && time >= overlap.toEpochSecond();
    return isRepeated
        ? overlap.getDateTimeBefore().toEpochSecond(UTC) - 1
        : shown.toEpochSecond(UTC);
  }

  private long instantOf(long localTime) {
    LocalDateTime time = LocalDateTime.ofEpochSecond(localTime, 0, UTC);
    ZoneOffsetTransition change = zone.getTransition(time);
    // In an overlap, getOffset returns the offset before the change.
    return change != null && change.isGap()
        ? change.toEpochSecond()
        : time.toEpochSecond(zone.getOffset(time));
  }
}
