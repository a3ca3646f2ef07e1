package io.restante.platform.job;

import jakarta.ejb.NoMoreTimeoutsException;
import jakarta.ejb.NoSuchObjectLocalException;
import jakarta.ejb.ScheduleExpression;
import jakarta.ejb.Timer;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;

/**
 * The next run of an EJB timer. A timer plans its runs by the machine's clock, so it survives no
 * step of this clock:
 *
 * <ul>
 *   <li>After a step back, it waits until the old time returns.
 *   <li>After a step forward, WildFly computes each run that the timer has missed. For a year, this
 *       takes most of a minute, on a thread of the shared pool, and with the lock that {@code
 *       cancel} needs. So each schedule has an end, which limits this work.
 * </ul>
 *
 * @param remaining the time until the run. Negative if it is overdue
 * @param isOutdated whether a new timer must take the place of this one
 * @param hasEnded whether the timer has no further run
 */
record TimerPlan(Duration remaining, boolean isOutdated, boolean hasEnded) {
  /** A timer is replaced in the middle of its life, so only a step makes it reach its end. */
  private static final Duration LIFE = Duration.ofDays(2);

  private static final Duration TOLERANCE = Duration.ofSeconds(2);

  /** Returns the schedule for a new timer. It is in UTC, where no hour repeats or is missing. */
  static ScheduleExpression schedule(MaintenanceTask task, Instant now) {
    return new ScheduleExpression()
        .hour(task.schedule().getHour())
        .minute(task.schedule().getMinute())
        .second(task.schedule().getSecond())
        .timezone("UTC")
        .end(Date.from(now.plus(LIFE)));
  }

  /** Reads the plan of a timer. It is outdated if the timer has ended. */
  static TimerPlan of(Timer timer, MaintenanceTask task, Instant now) {
    try {
      Duration remaining = Duration.ofMillis(timer.getTimeRemaining());
      Instant renewal = timer.getSchedule().getEnd().toInstant().minus(LIFE.dividedBy(2));
      boolean waitsTooLong = remaining.compareTo(task.interval().plus(TOLERANCE)) > 0;
      return new TimerPlan(remaining, waitsTooLong || now.isAfter(renewal), false);
    } catch (NoSuchObjectLocalException | NoMoreTimeoutsException ended) {
      return new TimerPlan(Duration.ZERO, true, true);
    }
  }

  /** Limits a measured lateness. After a small step back, a timer waits, but is not overdue. */
  Duration limit(Duration lateness) {
    return lateness.compareTo(remaining.negated()) < 0 ? lateness : remaining.negated();
  }
}
