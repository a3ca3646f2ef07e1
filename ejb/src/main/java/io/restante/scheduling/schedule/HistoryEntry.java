package io.restante.scheduling.schedule;

import io.restante.platform.database.ResultRow;
import io.restante.platform.database.SqlStatement;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;

/**
 * An entry in the history of a schedule: one occurrence that was sent, or consecutive ones that
 * were skipped.
 */
public record HistoryEntry(
    long scheduleId,
    Instant dueAt,
    Source origin,
    Instant lastDueAt,
    long count,
    Outcome outcome,
    Instant decidedAt) {
  /** The cause of an occurrence. */
  public enum Source {
    PLANNED,
    RUN,
    BACKFILL;

    private static final DateTimeFormatter MILLIS =
        new DateTimeFormatterBuilder().appendInstant(3).toFormatter();

    /**
     * Returns an instant as ids and responses have it. Only a run has milliseconds, so its id is
     * never that of a planned occurrence.
     */
    public String format(Instant dueAt) {
      return this == RUN ? MILLIS.format(dueAt) : dueAt.toString();
    }
  }

  /** The decision on an occurrence. */
  public enum Outcome {
    SENT,
    DUPLICATE,
    LATE,
    PAUSED,
    OVERLAP,
    EXPIRED,
    CHANGED;

    boolean hasMessage() {
      return this == SENT || this == DUPLICATE;
    }
  }

  static HistoryEntry read(ResultRow row) throws SQLException {
    return new HistoryEntry(
        row.number(),
        row.instant(),
        Source.valueOf(row.text()),
        row.instant(),
        row.number(),
        Outcome.valueOf(row.text()),
        row.instant());
  }

  void bindTo(PreparedStatement row) throws SQLException {
    SqlStatement.bound(
        row, scheduleId, dueAt, origin.name(), lastDueAt, count, outcome.name(), decidedAt);
  }
}
