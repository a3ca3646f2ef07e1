package io.restante.platform.change;

import io.restante.platform.change.ChangePage.Position;
import io.restante.platform.change.ChangePage.Row;
import io.restante.platform.database.ResultRow;
import io.restante.platform.database.SqlStatement;
import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import java.sql.SQLException;
import java.util.List;

/**
 * Reads the change log and the state of the {@link NotificationSwitch} with one statement. Takes no
 * lock.
 */
@Stateless
@TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
public class ChangeLogReader {
  /**
   * The upper bits of {@code UUID_SHORT()} are the id of the server and the second of its start.
   * They also rise with each 16 million calls, which costs one needless eviction.
   */
  private static final SqlStatement READ =
      new SqlStatement(
          """
          SELECT UUID_SHORT() >> 24,
            c.number, c.stamp, l.number, l.stamp, l.kind, l.changed_id
          FROM change_counter c LEFT JOIN change_log l FORCE INDEX (change_log_number)
            ON l.number >= ? AND l.number <= c.number
          WHERE c.id = 1
          """);

  @PersistenceContext private EntityManager entities;

  private record JoinedRow(long serverRun, Position end, Row row) {
    static JoinedRow read(ResultRow row) throws SQLException {
      return new JoinedRow(
          row.number(),
          new Position(row.number(), row.number()),
          new Row(new Position(row.number(), row.number()), new Change(row.text(), row.text())));
    }
  }

  /** Returns the rows from a number on. */
  public ChangePage read(long from) {
    List<JoinedRow> found = READ.list(entities, JoinedRow::read, from);
    if (found.isEmpty()) {
      // A restore has created the table, and has not filled it yet.
      return new ChangePage(0, false, Position.START, List.of());
    }
    return new ChangePage(
        found.get(0).serverRun(),
        true,
        found.get(0).end(),
        found.stream().map(JoinedRow::row).filter(row -> row.change().kind() != null).toList());
  }
}
