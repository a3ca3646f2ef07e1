package io.restante.scheduling.schedule;

import io.restante.platform.database.BulkInsert;
import io.restante.platform.database.OldestEntryFinder;
import io.restante.platform.database.ResultRow;
import io.restante.platform.database.SqlStatement;
import io.restante.platform.database.TimeIndex;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/**
 * Table {@code schedule_occurrence}, clustered by schedule and instant. Transactions add to it
 * while they hold the schedule.
 */
@ApplicationScoped
class HistoryStore {
  private static final String COLUMNS =
      "schedule_id, due_at, origin, last_due_at, occurrences, outcome, decided_at";
  private static final BulkInsert<HistoryEntry> ADD =
      new BulkInsert<>(
          "INSERT INTO schedule_occurrence ("
              + COLUMNS
              + ") VALUES (?, ?, ?, ?, ?, ?, ?) ON DUPLICATE KEY UPDATE"
              + " last_due_at = VALUES(last_due_at), decided_at = VALUES(decided_at),"
              + " occurrences = occurrences + VALUES(occurrences)",
          HistoryEntry::bindTo);
  private static final SqlStatement SENT =
      new SqlStatement(
          "SELECT due_at FROM schedule_occurrence WHERE schedule_id = ? AND due_at BETWEEN ? AND ?"
              + " AND origin <> 'RUN' AND outcome IN ('SENT', 'DUPLICATE')");
  private static final SqlStatement PAGE =
      new SqlStatement(
          "SELECT "
              + COLUMNS
              + " FROM schedule_occurrence FORCE INDEX (PRIMARY) WHERE schedule_id = ?"
              + " AND (? IS NULL OR due_at >= ?) AND (due_at < ? OR (due_at = ? AND origin < ?))"
              + " AND (? IS NULL OR outcome = ?) ORDER BY due_at DESC, origin DESC LIMIT ?");
  private static final SqlStatement DELETE =
      new SqlStatement("DELETE FROM schedule_occurrence WHERE schedule_id = ? LIMIT 10000");
  static final TimeIndex DECIDED =
      TimeIndex.of("schedule_occurrence", "schedule_occurrence_decided", "decided_at");

  @PersistenceContext private EntityManager entities;
  @Inject private OldestEntryFinder oldestEntries;

  /**
   * Adds entries. An entry of skipped occurrences extends the stored one with the same first
   * instant.
   */
  void add(Collection<HistoryEntry> entries) {
    ADD.run(entities, entries);
  }

  /**
   * Returns the instants from {@code first} to {@code last} that the plan or a backfill has sent.
   */
  Set<Instant> sent(long scheduleId, Instant first, Instant last) {
    return Set.copyOf(SENT.list(entities, ResultRow::instant, scheduleId, first, last));
  }

  /** Returns the entries before a place, the newest first, and one more than the limit. */
  List<HistoryEntry> page(long scheduleId, HistoryQuery query, Instant before, String origin) {
    String outcome = Objects.toString(query.outcome(), null);
    return PAGE.list(
        entities,
        HistoryEntry::read,
        scheduleId,
        query.from(),
        query.from(),
        before,
        before,
        origin,
        outcome,
        outcome,
        query.limit() + 1);
  }

  /** Deletes the history of a deleted schedule. The rest of a long one is pruned by its age. */
  void delete(long scheduleId) {
    DELETE.execute(entities, scheduleId);
  }

  int prune(Instant decidedUntil, int limit) {
    return oldestEntries.delete(DECIDED, decidedUntil, limit);
  }
}
