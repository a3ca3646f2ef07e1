package io.restante.scheduling.schedule.plan;

import java.time.LocalDate;
import java.util.BitSet;
import java.util.function.Predicate;
import java.util.stream.LongStream;

/**
 * The local times that match a cron expression. All searches go day by day, not minute by minute.
 */
final class CronSequence implements TimeSequence {
  private static final int DAY = 86_400;
  private static final int MINUTE = 60;

  private final BitSet minutesOfDay = new BitSet();
  private final Predicate<LocalDate> days;
  private final boolean hasAllHours;

  /** Creates a sequence. At least one day must match, or a search does not end. */
  CronSequence(BitSet minutes, BitSet hours, Predicate<LocalDate> days) {
    hours.stream()
        .flatMap(hour -> minutes.stream().map(minute -> hour * 60 + minute))
        .forEach(minutesOfDay::set);
    this.days = days;
    this.hasAllHours = hours.cardinality() == 24;
  }

  boolean hasAllHours() {
    return hasAllHours;
  }

  @Override
  public long ceiling(long time) {
    long day = dayOf(time - 1);
    int minute = minutesOfDay.nextSetBit(minuteOf(time - 1) + 1);
    while (minute < 0 || !matches(day)) {
      day++;
      minute = minutesOfDay.nextSetBit(0);
    }
    return day * DAY + (long) minute * MINUTE;
  }

  @Override
  public long floor(long time) {
    long day = dayOf(time);
    int minute = minutesOfDay.previousSetBit(minuteOf(time));
    while (minute < 0 || !matches(day)) {
      day--;
      minute = minutesOfDay.length() - 1;
    }
    return day * DAY + (long) minute * MINUTE;
  }

  @Override
  public long count(long first, long last) {
    long wholeDays = LongStream.range(dayOf(first - 1), dayOf(last)).filter(this::matches).count();
    return wholeDays * minutesOfDay.cardinality()
        - countSinceMidnight(first - 1)
        + countSinceMidnight(last);
  }

  private int countSinceMidnight(long time) {
    return matches(dayOf(time)) ? minutesOfDay.get(0, minuteOf(time) + 1).cardinality() : 0;
  }

  private boolean matches(long day) {
    return days.test(LocalDate.ofEpochDay(day));
  }

  private static long dayOf(long time) {
    return Math.floorDiv(time, DAY);
  }

  private static int minuteOf(long time) {
    return Math.floorMod(time, DAY) / MINUTE;
  }
}
