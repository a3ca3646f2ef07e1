package io.restante.client.outbox;

import io.restante.client.database.Database;
import io.restante.client.database.Dialect;
import io.restante.client.database.Sql;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.UUID;

/**
 * Tells the tables from which an outbox sends from those of other databases. The connection of a
 * caller may lead elsewhere, as with a data source that routes by tenant. A row would stay there
 * for ever.
 *
 * @param uuid the value in {@code restante_identity}, which never changes
 * @param databaseName tells the database from its copies, which have the same {@code uuid}
 * @param location tells it from copies with the same name. A failover changes it too
 */
record OutboxIdentity(Dialect dialect, String uuid, String databaseName, String location) {
  /** Reads the identity. The first start inserts it, and locks only this row. */
  static OutboxIdentity of(Database database, Dialect dialect) {
    return database.autoCommit(
        sql -> {
          if (read(sql, dialect).isEmpty()) {
            sql.update(
                dialect.insertIfAbsent("restante_identity (id, uuid) VALUES (1, ?)"),
                UUID.randomUUID().toString());
          }
          return read(sql, dialect).get(0);
        });
  }

  /**
   * Stores an item on the connection of a caller. The insert has the check, so it costs no round
   * trip. It locks the new row. MariaDB also takes a shared lock on the identity.
   *
   * @throws IllegalStateException if no outbox would send the item
   */
  void insert(Sql sql, NewItem item) throws SQLException {
    String same =
        "FROM restante_identity WHERE id = 1 AND uuid = ? AND " + dialect.databaseName() + " = ?";
    String here = same + " AND " + dialect.location() + " = ?";
    if (OutboxTable.insertIf(sql, item, here, uuid, databaseName, location)) {
      return;
    }
    // A failover can outlast the lease, and the sender may not have renewed it yet.
    boolean mayBeSuccessor = sql.number("SELECT COUNT(*) " + same, uuid, databaseName) == 1;
    if (!SenderLease.wasHeld(sql, dialect, mayBeSuccessor ? Waits.LONGEST : Duration.ZERO)) {
      throw new IllegalStateException(
          "The connection leads to another database than that of the outbox, and no outbox sends"
              + " from it. If your DataSource routes to several databases, start an outbox for"
              + " each of them, with the DataSource of that database.");
    }
    OutboxTable.insert(sql, item);
  }

  private static List<OutboxIdentity> read(Sql sql, Dialect dialect) throws SQLException {
    return sql.list(
        "SELECT uuid, "
            + dialect.databaseName()
            + ", "
            + dialect.location()
            + " FROM restante_identity",
        row -> new OutboxIdentity(dialect, row.getString(1), row.getString(2), row.getString(3)));
  }
}
