package io.restante.monitoring.sample;

import io.restante.platform.database.BulkInsert;
import io.restante.platform.database.JsonList;
import io.restante.platform.database.OldestEntryFinder;
import io.restante.platform.database.SqlStatement;
import io.restante.platform.database.TimeIndex;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Table {@code sample}. It is clustered by time, so a round appends and the pruning removes whole
 * pages. A read looks up each step of one resource by the primary key.
 */
@ApplicationScoped
class SampleStore {
  private static final BulkInsert<Step> ADD =
      new BulkInsert<>(
          """
          INSERT INTO sample (span, at, kind, subject, sent, leased, finished, parked, stored, dead,
              oldest_seconds, expired, stored_before, dead_before)
            VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)
            ON DUPLICATE KEY UPDATE sent = sent + VALUES(sent), leased = leased + VALUES(leased),
              finished = finished + VALUES(finished), parked = parked + VALUES(parked),
              expired = expired + VALUES(expired),
              stored = VALUES(stored), dead = VALUES(dead), oldest_seconds = VALUES(oldest_seconds)
          """,
          Step::bindTo);

  private static final String AT_STEPS =
      " JSON_TABLE(?, '$[*]' COLUMNS (at DATETIME PATH '$')) t"
          + " STRAIGHT_JOIN sample x FORCE INDEX (PRIMARY)"
          + " ON x.span = ? AND x.at = t.at AND x.kind = ? AND x.subject = ";

  private static final SqlStatement READ =
      new SqlStatement(
          "SELECT x.at, x.sent, x.leased, x.finished, x.parked, x.stored, x.dead, x.oldest_seconds,"
              + " x.expired, x.stored_before, x.dead_before FROM"
              + AT_STEPS
              + "?");

  private static final String SUM =
      "SELECT x.subject, SUM(x.%s)"
          + " FROM JSON_TABLE(?, '$[*]' COLUMNS (id BIGINT PATH '$')) k STRAIGHT_JOIN"
          + AT_STEPS
          + "k.id GROUP BY x.subject";

  @PersistenceContext private EntityManager entities;
  @Inject private OldestEntryFinder oldestEntries;

  /**
   * A row of the table.
   *
   * @param before has the values at the start of the step
   */
  record Step(
      SampleResolution span,
      Instant end,
      int kind,
      long subject,
      CounterSample values,
      CounterSample before) {
    private void bindTo(PreparedStatement row) throws SQLException {
      row.setInt(1, span.minutes());
      row.setObject(2, BulkInsert.utc(end));
      row.setInt(3, kind);
      row.setLong(4, subject);
      values.bindTo(row, 5);
      row.setLong(13, before.stored());
      row.setLong(14, before.dead());
    }
  }

  /** Stores steps. If a step has a row, its counts are added to it. */
  void add(List<Step> steps) {
    ADD.run(entities, steps);
  }

  /** Returns those steps of a resource that have a row, by their ends. */
  Map<Instant, Step> read(SampleResolution span, List<Instant> ends, int kind, long subject) {
    return READ
        .list(
            entities,
            row ->
                new Step(
                    span,
                    row.instant(),
                    kind,
                    subject,
                    CounterSample.read(row),
                    CounterSample.quiet(row.number(), row.number(), null)),
            json(ends),
            span.minutes(),
            kind,
            subject)
        .stream()
        .collect(Collectors.toMap(Step::end, step -> step));
  }

  /** Returns the sum of a series in some minutes, by the ids of their resources. */
  Map<Long, Long> sum(ChartSeries series, List<Instant> minutes, int kind, List<Long> subjects) {
    return new SqlStatement(SUM.formatted(series.name().toLowerCase(Locale.ROOT)))
            .list(
                entities,
                row -> Map.entry(row.number(), row.number()),
                JsonList.ofIds(subjects),
                json(minutes),
                SampleResolution.MINUTE.minutes(),
                kind)
            .stream()
            .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
  }

  /** Deletes up to {@code limit} rows of a resolution that no chart shows. Returns how many. */
  int deleteOld(SampleResolution span, Instant now, int limit) {
    return oldestEntries.delete(
        TimeIndex.of("sample", "PRIMARY", "at", "span = " + span.minutes() + " AND "),
        span.keptSince(now).minusSeconds(1),
        limit);
  }

  private static String json(List<Instant> times) {
    return JsonList.of(times, (time, json) -> JsonList.write(json, time));
  }
}
