package io.restante.topic.store;

import io.restante.platform.database.ResultRow;
import io.restante.platform.database.SqlStatement;
import jakarta.persistence.EntityManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Events with a watermark: the position that the database had reached when it returned them. The
 * watermark reveals a replica that lags. One statement reads the events and the watermark, because
 * two statements may reach different servers.
 *
 * @param found the events, by ascending position
 */
public record WatermarkedEvents(long position, List<EventStore.EventWithBody> found) {

  /** The columns of an event, and the two of its body. */
  private static final int COLUMN_COUNT = StoredEvent.COLUMNS.size() + 2;

  /**
   * Returns a statement whose first row has the position, also if it finds no events.
   *
   * @param position a query for the position. Its parameters come first
   * @param events a query for events with their bodies, without its first word {@code SELECT}
   */
  static SqlStatement statement(String position, String events) {
    return new SqlStatement(
        "SELECT COALESCE(("
            + position
            + "), 0)"
            + ", NULL".repeat(COLUMN_COUNT)
            + " UNION ALL (SELECT NULL, "
            + events
            + ")");
  }

  static WatermarkedEvents read(
      EntityManager entities, SqlStatement statement, Object... parameters) {
    List<EventStore.EventWithBody> found = new ArrayList<>();
    long position = 0;
    for (UnionRow line : statement.list(entities, UnionRow::read, parameters)) {
      if (line.event() == null) {
        position = line.position();
      } else {
        found.add(line.event());
      }
    }
    // A union does not promise the order of its parts.
    found.sort(Comparator.comparingLong(each -> each.event().position()));
    return new WatermarkedEvents(position, found);
  }

  private record UnionRow(long position, EventStore.EventWithBody event) {

    static UnionRow read(ResultRow row) throws SQLException {
      Long position = row.numberOrNull();
      return position == null
          ? new UnionRow(0, EventStore.EventWithBody.read(row))
          : new UnionRow(position, null);
    }
  }
}
