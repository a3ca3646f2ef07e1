package io.restante.node;

import io.restante.platform.database.FlushCheck;
import io.restante.platform.database.SqlStatement;
import jakarta.persistence.EntityManager;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;

/**
 * The columns {@code db_server} and {@code db_server_at} of the table {@code node}. Each statement
 * lets the server name itself, because two connections of a pool may lead to different servers.
 */
final class ServerMarks {
  private static final SqlStatement WRITE =
      new SqlStatement(
          "UPDATE node SET db_server = %s, db_server_at = UTC_TIMESTAMP(3) WHERE name = ?"
              .formatted(FlushCheck.SERVER_RUN));

  /** Has a row also if no other node runs. The upper limit ignores the mark of a wrong clock. */
  private static final SqlStatement READ =
      new SqlStatement(
          """
          SELECT %s, @@global.read_only IN ('0', 'OFF'), n.name, n.db_server, n.db_server_at
          FROM (SELECT 1) one
          LEFT JOIN node n ON n.name <> ? AND n.status <> 'STOPPED' AND n.db_server_at
            BETWEEN UTC_TIMESTAMP(3) - INTERVAL %2$s SECOND AND UTC_TIMESTAMP(3) + INTERVAL %2$s SECOND
          ORDER BY n.name LIMIT 1000
          """
              .formatted(FlushCheck.SERVER_RUN, NodeRegistry.HEARTBEAT_TIMEOUT.toSeconds()));

  /** The server that has committed the last report of a node. */
  record Mark(String node, String server, Instant at) {}

  /** The marks of the other running nodes, and the server on which this node has read them. */
  record View(String server, boolean takesWrites, List<Mark> marks) {}

  private ServerMarks() {}

  /** Marks the row of a node, which the transaction has locked. */
  static void write(EntityManager entities, String node) {
    WRITE.execute(entities, node);
  }

  /** Takes no lock. */
  static View read(Connection connection, String node) throws SQLException {
    record Row(String server, boolean takesWrites, Mark mark) {}
    List<Row> rows =
        READ.list(
            connection,
            row -> new Row(row.text(), row.flag(), new Mark(row.text(), row.text(), row.instant())),
            node);
    return new View(
        rows.getFirst().server(),
        rows.getFirst().takesWrites(),
        rows.stream().map(Row::mark).filter(mark -> mark.node() != null).toList());
  }
}
