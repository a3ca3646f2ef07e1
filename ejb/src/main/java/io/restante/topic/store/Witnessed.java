package io.restante.topic.store;

import io.restante.database.Row;
import io.restante.database.Sql;
import jakarta.persistence.EntityManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Events, and a position that shows how far the database had come when it returned them. One
 * statement reads both, because two may reach different servers.
 *
 * @param found the events, by ascending position
 */
public record Witnessed(long position, List<EventStore.Found> found) {

  /** The columns of an event, and the two of its body. */
  private static final int COLUMNS = StoredEvent.COLUMNS.size() + 2;

  /**
   * Returns a statement whose first row has the position, also if it finds no events.
   *
   * @param position a query for the position. Its parameters come first
   * @param events a query for events with their bodies, without its first word {@code SELECT}
   */
  static Sql statement(String position, String events) {
    return new Sql(
        "SELECT COALESCE(("
            + position
            + "), 0)"
            + ", NULL".repeat(COLUMNS)
            + " UNION ALL (SELECT NULL, "
            + events
            + ")");
  }

  static Witnessed read(EntityManager entities, Sql statement, Object... parameters) {
    List<EventStore.Found> found = new ArrayList<>();
    long position = 0;
    for (Line line : statement.list(entities, Line::read, parameters)) {
      if (line.event() == null) {
        position = line.position();
      } else {
        found.add(line.event());
      }
    }
    // A union does not promise the order of its parts.
    found.sort(Comparator.comparingLong(each -> each.event().position()));
    return new Witnessed(position, found);
  }

  private record Line(long position, EventStore.Found event) {

    static Line read(Row row) throws SQLException {
      Long position = row.numberOrNull();
      return position == null ? new Line(0, EventStore.Found.read(row)) : new Line(position, null);
    }
  }
}
