package io.restante.scheduling.schedule;

import io.restante.due.SendRefusal;
import io.restante.error.ErrorCode;
import io.restante.platform.database.ResultRow;
import io.restante.platform.database.SqlStatement;
import io.restante.scheduling.schedule.HistoryEntry.Outcome;
import io.restante.scheduling.schedule.HistoryEntry.Source;
import io.restante.scheduling.schedule.plan.Timetable;
import jakarta.persistence.Column;
import jakarta.persistence.Embeddable;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Objects;

/**
 * Tracks how far a schedule has run: its next occurrence, its last sends, and a current refusal.
 * The migration of table {@code schedule} describes the columns.
 */
@Embeddable
class ScheduleProgress {
  static final List<String> COLUMNS =
      List.of(
          "zone_data",
          "decided_through",
          "next_at",
          "due_at",
          "ended_at",
          "last_sent_at",
          "last_run_at",
          "backfilled_through",
          "skipped_as",
          "skipped_from",
          "refusal",
          "refused_at");

  @Column(name = "zone_data")
  private String zoneData;

  @Column(name = "decided_through")
  private Instant decidedThrough;

  @Column(name = "next_at")
  private Instant nextAt;

  @Column(name = "due_at")
  private Instant dueAt;

  @Column(name = "ended_at")
  private Instant endedAt;

  @Column(name = "last_sent_at")
  private Instant lastSentAt;

  @Column(name = "last_run_at")
  private Instant lastRunAt;

  @Column(name = "backfilled_through")
  private Instant backfilledThrough;

  @Column(name = "skipped_as")
  private String skippedAs;

  @Column(name = "skipped_from")
  private Instant skippedFrom;

  private String refusal;

  @Column(name = "refused_at")
  private Instant refusedAt;

  protected ScheduleProgress() {}

  ScheduleProgress(ResultRow row) throws SQLException {
    zoneData = row.text();
    decidedThrough = row.instant();
    nextAt = row.instant();
    dueAt = row.instant();
    endedAt = row.instant();
    lastSentAt = row.instant();
    lastRunAt = row.instant();
    backfilledThrough = row.instant();
    skippedAs = row.text();
    skippedFrom = row.instant();
    refusal = row.text();
    refusedAt = row.instant();
  }

  void bindTo(PreparedStatement row) throws SQLException {
    SqlStatement.bound(
        row,
        zoneData,
        decidedThrough,
        nextAt,
        dueAt,
        endedAt,
        lastSentAt,
        lastRunAt,
        backfilledThrough,
        skippedAs,
        skippedFrom,
        refusal,
        refusedAt);
  }

  /** Returns the first instant that is not decided, or null if the schedule has ended. */
  Instant nextAt() {
    return nextAt;
  }

  Instant lastSentAt() {
    return lastSentAt;
  }

  SendRefusal refusal() {
    return refusal == null ? null : new SendRefusal(ErrorCode.valueOf(refusal), refusedAt);
  }

  /** Continues with the first instant after a time. It never moves back, even if a clock does. */
  void moveAfter(Instant decided, Timetable timetable, Instant now) {
    decidedThrough = later(decidedThrough, decided);
    zoneData = Timetable.zoneData();
    nextAt = timetable.after(decidedThrough).orElse(null);
    endedAt = nextAt == null ? Objects.requireNonNullElse(endedAt, now) : null;
    if (nextAt == null) {
      accept();
    }
  }

  /** Calculates the next instant again, with the time zone data of this node. */
  void replan(Timetable timetable, Instant now) {
    moveAfter(decidedThrough, timetable, now);
  }

  /** Sets when a node looks at the schedule, or null for never. */
  void dueAt(Instant time) {
    dueAt = time;
  }

  /**
   * Records the outcome of the next instant. Returns the first instant of its entry in the history.
   */
  Instant decide(Outcome outcome) {
    if (outcome.hasMessage()) {
      lastSentAt = nextAt;
      skippedAs = null;
      return nextAt;
    }
    if (!outcome.name().equals(skippedAs)) {
      skippedAs = outcome.name();
      skippedFrom = nextAt;
    }
    return skippedFrom;
  }

  /** Returns the instant for a run, which no earlier run has. */
  Instant nextRun(Instant now) {
    return lastRunAt == null ? now : later(lastRunAt.plusMillis(1), now);
  }

  void sentOutsidePlan(Source origin, Instant instant) {
    if (origin == Source.RUN) {
      lastRunAt = instant;
    } else {
      backfilledThrough = later(backfilledThrough, instant);
    }
  }

  /** Returns true if a backfill may have sent the next instant. */
  boolean mayBeBackfilled() {
    return backfilledThrough != null && !nextAt.isAfter(backfilledThrough);
  }

  void refuse(ErrorCode code, Instant now) {
    refusal = code.name();
    refusedAt = Objects.requireNonNullElse(refusedAt, now);
    dueAt = refusal().nextAttempt(now);
  }

  /** Ends a refusal. */
  void accept() {
    refusal = null;
    refusedAt = null;
  }

  private static Instant later(Instant earlier, Instant time) {
    return earlier == null || time.isAfter(earlier) ? time : earlier;
  }
}
