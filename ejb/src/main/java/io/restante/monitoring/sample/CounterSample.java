package io.restante.monitoring.sample;

import io.restante.platform.database.ResultRow;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Types;
import java.util.Objects;

/**
 * The values of a resource: its counters at one time, or its changes in one step.
 *
 * @param finished null in the counters of a kind that does not count it
 * @param oldestSeconds null if no message is ready
 */
record CounterSample(
    long sent,
    long leased,
    Long finished,
    long parked,
    long stored,
    long dead,
    Long oldestSeconds,
    long expired) {
  static CounterSample read(ResultRow row) throws SQLException {
    return new CounterSample(
        row.number(),
        row.number(),
        row.numberOrNull(),
        row.number(),
        row.number(),
        row.number(),
        row.numberOrNull(),
        row.number());
  }

  /** Returns a step in which nothing happened. */
  static CounterSample quiet(long stored, long dead, Long oldestSeconds) {
    return new CounterSample(0, 0, 0L, 0, stored, dead, oldestSeconds, 0);
  }

  /** Returns the step from earlier counters to these. A repair may have lowered a counter. */
  CounterSample since(CounterSample before, boolean finishesByExpiry) {
    long sentSince = Math.max(0, sent - before.sent);
    long expiredSince = Math.max(0, expired - before.expired);
    long finishedSince =
        finished == null
            ? sentSince - (stored - before.stored) - (finishesByExpiry ? 0 : expiredSince)
            : finished - Objects.requireNonNullElse(before.finished, 0L);
    return new CounterSample(
        sentSince,
        Math.max(0, leased - before.leased),
        Math.max(0, finishedSince),
        Math.max(0, parked - before.parked),
        stored,
        dead,
        oldestSeconds,
        expiredSince);
  }

  /**
   * Returns this step without the counts that may be too high. The counter of parked messages began
   * together with the samples, and no restore raises it or that of expired ones.
   */
  CounterSample onlyParked() {
    return new CounterSample(0, 0, 0L, parked, stored, dead, oldestSeconds, expired);
  }

  /** Returns a value of a step. Without a ready message, the age is 0. */
  long value(ChartSeries series) {
    return switch (series) {
      case SENT -> sent;
      case LEASED -> leased;
      case FINISHED -> finished;
      case PARKED -> parked;
      case EXPIRED -> expired;
      case STORED -> stored;
      case DEAD -> dead;
      case OLDEST_SECONDS -> oldestSeconds == null ? 0 : oldestSeconds;
    };
  }

  /** Sets eight parameters, in the order of the components. */
  void bindTo(PreparedStatement row, int first) throws SQLException {
    row.setLong(first, sent);
    row.setLong(first + 1, leased);
    row.setLong(first + 2, Objects.requireNonNullElse(finished, 0L));
    row.setLong(first + 3, parked);
    row.setLong(first + 4, stored);
    row.setLong(first + 5, dead);
    row.setObject(first + 6, oldestSeconds, Types.BIGINT);
    row.setLong(first + 7, expired);
  }
}
