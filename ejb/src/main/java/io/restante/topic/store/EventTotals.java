package io.restante.topic.store;

import io.restante.platform.database.ResultRow;
import java.sql.SQLException;
import java.time.Instant;

/**
 * The running totals of a topic at one event, for searches and truncations.
 *
 * @param position the position of an event
 * @param events the number of all events up to this one, removed ones included
 * @param bytes the total size of these events
 * @param publishedAt when this event was published
 */
public record EventTotals(long position, long events, long bytes, Instant publishedAt) {
  static EventTotals read(ResultRow row) throws SQLException {
    return new EventTotals(row.number(), row.number(), row.number(), row.instant());
  }
}
