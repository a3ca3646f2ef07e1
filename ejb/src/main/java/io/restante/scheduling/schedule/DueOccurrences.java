package io.restante.scheduling.schedule;

import io.restante.schedule.SchedulePolicy;
import io.restante.scheduling.schedule.HistoryEntry.Outcome;
import io.restante.scheduling.schedule.HistoryEntry.Source;
import io.restante.scheduling.schedule.plan.Timetable;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Decides which due occurrences of a schedule are sent or skipped, from the oldest on. All
 * decisions use the same current time. Each decision moves the schedule on, and adds to its
 * history.
 */
final class DueOccurrences {
  private final Schedule schedule;
  private final ScheduleProgress progress;
  private final Timetable timetable;
  private final Instant now;
  private final Consumer<HistoryEntry> history;

  /** The instants up to this time are due. */
  private final Instant horizon;

  DueOccurrences(Schedule schedule, Instant now, Consumer<HistoryEntry> history) {
    this.schedule = schedule;
    this.progress = schedule.progress();
    this.timetable = Timetable.of(schedule.plan());
    this.now = now;
    this.history = history;
    this.horizon = now.minus(schedule.delay());
  }

  /** Returns the oldest instant that is due. */
  Optional<Instant> next() {
    return Optional.ofNullable(progress.nextAt()).filter(next -> !next.isAfter(horizon));
  }

  /** Skips the occurrences that have expired, are too late, or would overlap a newer one. */
  void skipByPolicy() {
    SchedulePolicy policy = schedule.policy();
    if (policy.ttlSeconds() > 0) {
      skipThrough(now.minusSeconds(policy.ttlSeconds()), Outcome.EXPIRED);
    }
    Instant lastLate = horizon.minusSeconds(policy.graceSeconds()).minusMillis(1);
    if (hasUndecidedThrough(lastLate)) {
      skipThrough(Collections.min(List.of(lastLate, beforeNewest(policy.catchUp()))), Outcome.LATE);
    }
    if (policy.overlap() != SchedulePolicy.Overlap.ALLOW) {
      skipThrough(beforeNewest(1), Outcome.OVERLAP);
    }
  }

  /** Skips all undecided occurrences up to a time. */
  void skipThrough(Instant time, Outcome outcome) {
    if (hasUndecidedThrough(time)) {
      // Another node may have calculated the first instant with other time zone data.
      Instant first = progress.nextAt();
      Instant last = timetable.before(time.plusMillis(1)).filter(first::isBefore).orElse(first);
      decide(
          outcome, last, last.equals(first) ? 1 : 1 + timetable.count(first.plusSeconds(1), last));
    }
  }

  /** Records the outcome of an attempt to send the next instant. */
  void decide(Outcome outcome) {
    progress.accept();
    decide(outcome, progress.nextAt(), 1);
  }

  private void decide(Outcome outcome, Instant last, long count) {
    history.accept(
        new HistoryEntry(
            schedule.id(), progress.decide(outcome), Source.PLANNED, last, count, outcome, now));
    progress.moveAfter(last, timetable, now);
    schedule.updateDueAt();
  }

  /** Returns the last time before this number of the newest due instants. */
  private Instant beforeNewest(int number) {
    Instant time = horizon;
    for (int i = 0; i < number && hasUndecidedThrough(time); i++) {
      time = timetable.before(time.plusMillis(1)).orElse(progress.nextAt()).minusMillis(1);
    }
    return time;
  }

  private boolean hasUndecidedThrough(Instant time) {
    return progress.nextAt() != null && !progress.nextAt().isAfter(time);
  }
}
