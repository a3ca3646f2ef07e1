package io.restante.scheduling.schedule.plan;

import java.time.Instant;
import java.time.zone.ZoneOffsetTransition;
import java.time.zone.ZoneRules;

/**
 * The instants at which the clock shows one of the local times. A time that a clock change skips
 * does not occur. A time that exists twice occurs twice.
 */
record EveryMatchingInstant(TimeSequence local, ZoneRules zone) implements TimeSequence {
  @Override
  public long ceiling(long time) {
    long found = local.ceiling(time + offset(time)) - offset(time);
    long change = nextChange(time);
    return found < change ? found : ceiling(change);
  }

  @Override
  public long floor(long time) {
    long found = local.floor(time + offset(time)) - offset(time);
    ZoneOffsetTransition change = zone.previousTransition(Instant.ofEpochSecond(time + 1));
    return change == null || found >= change.toEpochSecond()
        ? found
        : floor(change.toEpochSecond() - 1);
  }

  @Override
  public long count(long first, long last) {
    long count = 0;
    for (long start = first; start <= last; start = nextChange(start)) {
      long end = Math.min(last, nextChange(start) - 1);
      count += local.count(start + offset(start), end + offset(start));
    }
    return count;
  }

  private int offset(long time) {
    return zone.getOffset(Instant.ofEpochSecond(time)).getTotalSeconds();
  }

  private long nextChange(long time) {
    ZoneOffsetTransition change = zone.nextTransition(Instant.ofEpochSecond(time));
    return change == null ? Long.MAX_VALUE : change.toEpochSecond();
  }
}
