package io.restante.monitoring.sample;

import io.restante.platform.database.BulkInsert;
import io.restante.platform.database.SqlStatement;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Types;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Table {@code sample_counter}: the last sample of each resource. Only the {@link Sampler} writes
 * it. Lists and the overview read it by {@link #join}.
 */
@ApplicationScoped
public class LastSampleStore {
  /** The resources whose samples are in memory at one time. */
  static final int PAGE_SIZE = 2_000;

  /** Selects resources whose values have changed, or whose last growth must become zero. */
  private static final String CHANGED =
      """
      SELECT n.id, n.sent, n.leased, n.finished, n.parked, n.stored, n.dead, n.oldest_seconds, %3$s,
          s.total_sent, s.total_leased, s.total_finished, s.total_parked, s.stored, s.dead,
          s.oldest_seconds, s.total_expired, s.leased_at, s.parked_at, s.expired_at
        FROM (%1$s) n%2$s
        WHERE n.id > ?2 AND n.id <= ?4 AND (s.sent + s.leased + s.finished + s.parked > 0
          OR n.sent <> COALESCE(s.total_sent, 0) OR n.leased <> COALESCE(s.total_leased, 0)
          OR n.finished <> COALESCE(s.total_finished, 0) OR n.parked <> COALESCE(s.total_parked, 0)
          OR n.stored <> COALESCE(s.stored, 0) OR n.dead <> COALESCE(s.dead, 0)
          OR %3$s <> COALESCE(s.total_expired, 0)
          OR s.oldest_seconds IS NOT NULL OR n.oldest_seconds IS NOT NULL)
        ORDER BY n.id LIMIT ?3
      """;

  private static final List<String> VALUES =
      List.of(
          "total_sent",
          "total_leased",
          "total_finished",
          "total_parked",
          "stored",
          "dead",
          "oldest_seconds",
          "total_expired",
          "sent",
          "leased",
          "finished",
          "parked",
          "minutes",
          "leased_at",
          "parked_at",
          "expired_at");

  private static final BulkInsert<LastSampleRow> SAVE =
      BulkInsert.into(
              "sample_counter",
              Stream.concat(Stream.of("kind", "subject"), VALUES.stream()).toList(),
              LastSampleRow::bindTo)
          .orUpdate(VALUES.toArray(String[]::new));

  private static final SqlStatement READ =
      new SqlStatement("SELECT stored, dead FROM sample_counter WHERE kind = ? AND subject = ?");

  private static final String OF_DELETED =
      "SELECT s.subject FROM sample_counter s LEFT JOIN %s r ON r.id = s.subject"
          + " WHERE s.kind = ? AND s.subject > ? AND r.id IS NULL ORDER BY s.subject LIMIT ?";

  private static final BulkInsert<Map.Entry<Integer, Long>> DELETE =
      new BulkInsert<>(
          "DELETE FROM sample_counter WHERE kind = ? AND subject = ?",
          (key, row) -> {
            row.setInt(1, key.getKey());
            row.setLong(2, key.getValue());
          });

  @PersistenceContext private EntityManager entities;

  /** The counters of a resource now, and at its last sample. */
  record ChangedCounters(
      long subject,
      CounterSample now,
      CounterSample before,
      Instant leasedAt,
      Instant parkedAt,
      Instant expiredAt) {}

  /** A row of the table. */
  record LastSampleRow(
      int kind, ChangedCounters counters, CounterSample step, long minutes, Instant at) {
    private void bindTo(PreparedStatement row) throws SQLException {
      row.setInt(1, kind);
      row.setLong(2, counters.subject());
      counters.now().bindTo(row, 3);
      row.setLong(11, step.sent());
      row.setLong(12, step.leased());
      row.setLong(13, step.finished());
      row.setLong(14, step.parked());
      row.setLong(15, minutes);
      boolean leased = counters.now().leased() > counters.before().leased();
      row.setObject(16, BulkInsert.utc(leased ? at : counters.leasedAt()), Types.TIMESTAMP);
      row.setObject(
          17, BulkInsert.utc(step.parked() > 0 ? at : counters.parkedAt()), Types.TIMESTAMP);
      row.setObject(
          18, BulkInsert.utc(step.expired() > 0 ? at : counters.expiredAt()), Types.TIMESTAMP);
    }
  }

  /**
   * Returns the join of the last sample, with the alias {@code s}.
   *
   * @param subject the SQL of the id of the resource
   */
  public static String join(int kind, String subject) {
    return " LEFT JOIN sample_counter s ON s.kind = " + kind + " AND s.subject = " + subject;
  }

  /** Returns a page of resources that need a sample, by ascending id. Locks nothing. */
  List<ChangedCounters> changed(SampledKind<?> sampled, Instant now, Instant minute, IdRange ids) {
    SampledKind.Source kind = sampled.source();
    String expired = kind.series().contains(ChartSeries.EXPIRED) ? "n.expired" : "0";
    return SqlStatement.numbered(
            CHANGED.formatted(kind.counters(), join(kind.code(), "n.id"), expired))
        .list(
            entities,
            row ->
                new ChangedCounters(
                    row.number(),
                    CounterSample.read(row),
                    CounterSample.read(row),
                    row.instant(),
                    row.instant(),
                    row.instant()),
            now,
            ids.after(),
            PAGE_SIZE,
            ids.last(),
            minute,
            sampled.valuesInMemory());
  }

  /** Returns the smallest range that has all resources of a kind. */
  IdRange ids(SampledKind.Source kind) {
    return new SqlStatement("SELECT MIN(id) - 1, MAX(id) FROM " + kind.table())
        .list(entities, row -> new IdRange(row.number(), row.number()))
        .get(0);
  }

  void save(List<LastSampleRow> rows) {
    SAVE.run(entities, rows);
  }

  /** Returns a step without changes that has the last values of a resource. */
  CounterSample quiet(int kind, long subject) {
    return READ
        .list(entities, row -> CounterSample.quiet(row.number(), row.number(), null), kind, subject)
        .stream()
        .findFirst()
        .orElse(CounterSample.quiet(0, 0, null));
  }

  /** Deletes up to {@code limit} rows of deleted resources. Returns their ascending ids. */
  List<Long> deleteOrphans(SampledKind.Source kind, long after, int limit) {
    List<Map.Entry<Integer, Long>> orphans =
        new SqlStatement(OF_DELETED.formatted(kind.table()))
            .list(entities, row -> Map.entry(kind.code(), row.number()), kind.code(), after, limit);
    DELETE.run(entities, orphans);
    return orphans.stream().map(Map.Entry::getValue).toList();
  }
}
