package io.restante.client.outbox;

import io.restante.client.database.Database;
import io.restante.client.database.Dialect;
import io.restante.client.database.Sql;
import io.restante.mailbox.PendingEnvelope;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.Stream;

/**
 * The table {@code restante_outbox}, as the application uses it. {@link PendingRows} has the
 * statements of the sender.
 *
 * <p>Each write locks one row by its id. On MariaDB, a write to a range would wait for the
 * uncommitted rows of the application.
 */
record OutboxTable(Database database) {
  /** Locks only the new row. */
  static void insert(Sql sql, NewItem item) throws SQLException {
    sql.update(statement(sql, item, "VALUES (%s)"), values(item).toArray());
  }

  /** Stores the item and returns true if the clauses of a query find their one row. */
  static boolean insertIf(Sql sql, NewItem item, String fromAndWhere, Object... parameters)
      throws SQLException {
    Object[] all = Stream.concat(values(item), Stream.of(parameters)).toArray();
    return sql.update(statement(sql, item, "SELECT %s ") + fromAndWhere, all) == 1;
  }

  private static String statement(Sql sql, NewItem item, String source) throws SQLException {
    String times = item.hasTtl() ? TimeToLive.values(Dialect.of(sql.connection())) : "";
    return "INSERT INTO restante_outbox (target, item_id, bytes, acknowledge_to, item%s) %s"
        .formatted(
            item.hasTtl() ? TimeToLive.COLUMNS : "", source.formatted("?, ?, ?, ?, ?" + times));
  }

  private static Stream<Object> values(NewItem item) {
    return Stream.of(
        item.target().name(), item.itemId(), item.bytes(), item.acknowledgeTo(), item.json());
  }

  /** Stores all items or none. */
  void insertAll(List<NewItem> items) {
    database.transaction(
        sql -> {
          for (NewItem item : items) {
            insert(sql, item);
          }
          return null;
        });
  }

  long count(OutboxState state) {
    return database.autoCommit(
        sql -> sql.number("SELECT COUNT(*) FROM restante_outbox WHERE state = ?", state.name()));
  }

  List<OutboxItem> list(OutboxState state, long afterId, int limit) {
    String page =
        """
        SELECT id, target, item_id, code, attempts FROM restante_outbox
        WHERE state = ? AND id > ? ORDER BY id LIMIT ?""";
    return database.autoCommit(
        sql -> sql.list(page, OutboxTable::item, state.name(), afterId, limit));
  }

  boolean retry(long id) {
    String reset =
        """
        UPDATE restante_outbox SET state = 'PENDING', code = NULL, attempts = 0, next_attempt = 0
        WHERE id = ? AND state <> 'PENDING' AND (code IS NULL OR code <> ?)""";
    return database.autoCommit(sql -> sql.update(reset, id, ReplacedRows.CODE)) == 1;
  }

  boolean delete(long id) {
    String delete = "DELETE FROM restante_outbox WHERE id = ? AND state <> 'PENDING'";
    return database.autoCommit(sql -> sql.update(delete, id)) == 1;
  }

  /**
   * Deletes the envelope that is acknowledged. After a crash, the {@code ACK} envelope comes again.
   *
   * <p>An {@code ACK} envelope can overtake the answer that names its acknowledger. It may then
   * belong to any pending envelope with its id. A change of {@code early_acks} keeps such a row
   * from becoming {@code SENT}, so the sender submits it again and learns whether it is finalized.
   */
  void acknowledge(Target mailbox, PendingEnvelope ack) {
    String candidates =
        """
        SELECT id FROM restante_outbox
        WHERE acknowledge_to = ? AND item_id = ? AND (acknowledger IS NULL OR acknowledger = ?)""";
    String mark = "UPDATE restante_outbox SET early_acks = early_acks + 1 WHERE id = ?";
    String delete = "DELETE FROM restante_outbox WHERE id = ? AND acknowledger = ?";
    database.autoCommit(
        sql -> {
          for (long id :
              sql.list(
                  candidates,
                  row -> row.getLong(1),
                  mailbox.name(),
                  ack.messageId(),
                  ack.sender())) {
            sql.update(mark + " AND state = 'PENDING'", id);
            sql.update(delete, id, ack.sender());
          }
          return null;
        });
  }

  private static OutboxItem item(ResultSet row) throws SQLException {
    return new OutboxItem(
        row.getLong("id"),
        row.getString("target"),
        row.getString("item_id"),
        row.getString("code"),
        row.getInt("attempts"));
  }
}
