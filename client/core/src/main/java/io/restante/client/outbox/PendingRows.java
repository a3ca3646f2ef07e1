package io.restante.client.outbox;

import io.restante.client.database.Database;
import io.restante.client.database.Dialect;
import io.restante.client.database.Sql;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

/**
 * The pending rows of {@code restante_outbox}, as the sender uses them. Reads lock nothing and keep
 * no cursor, so a row that commits late is not skipped. Writes lock rows by id, and change nothing
 * if the sender was replaced.
 */
record PendingRows(Database database, Dialect dialect, OnRejected onRejected) {
  private static final int BATCH_ITEMS = 100;

  private static final String FENCED =
      " AND state = 'PENDING' AND ? = (SELECT fence FROM restante_sender)";
  private static final String FENCED_ROW = " WHERE id = ?" + FENCED;

  /** MariaDB reads one index entry for each group. */
  private static final String HEADS_BY_GROUP =
      """
      WITH head AS (
        SELECT MIN(id) AS id FROM restante_outbox FORCE INDEX (restante_outbox_order)
        WHERE state = 'PENDING' GROUP BY state, target)
      """;

  /** The other databases would read the whole backlog for a GROUP BY. */
  private static final String HEADS_BY_RECURSION =
      """
      WITH RECURSIVE targets (name) AS (
        SELECT MIN(target) FROM restante_outbox WHERE state = 'PENDING'
        UNION ALL
        SELECT (SELECT MIN(target) FROM restante_outbox WHERE state = 'PENDING' AND target > name)
        FROM targets WHERE name IS NOT NULL),
      head AS (
        SELECT (SELECT MIN(id) FROM restante_outbox WHERE state = 'PENDING' AND target = name) AS id
        FROM targets WHERE name IS NOT NULL)
      """;

  private static final String NOT_BLOCKED =
      """
      NOT EXISTS (
        SELECT 1 FROM restante_outbox r WHERE r.state = 'REJECTED' AND r.target = o.target)""";

  record Row(long id, String itemId, String json, int attempts, int earlyAcks, Duration age) {
    Row withoutAge() {
      return new Row(id, itemId, json, attempts, earlyAcks, Duration.ZERO);
    }
  }

  /**
   * A row that the server has stored.
   *
   * @param acknowledger the sender of the {@code ACK} envelope to wait for, or null
   */
  record Stored(Row row, String acknowledger) {}

  /** Returns the targets whose lowest row is due, the oldest first. */
  List<Target> dueTargets(int limit) {
    String due =
        (dialect == Dialect.MARIADB ? HEADS_BY_GROUP : HEADS_BY_RECURSION)
            + """
        SELECT o.target FROM head CROSS JOIN restante_outbox o
        WHERE o.id = head.id AND %s AND %s ORDER BY head.id LIMIT ?"""
                .formatted(
                    Waits.hasEnded("o.next_attempt", dialect),
                    onRejected == OnRejected.BLOCK ? NOT_BLOCKED : "TRUE");
    return database.autoCommit(sql -> sql.list(due, row -> new Target(row.getString(1)), limit));
  }

  /** Returns the lowest rows of the target that fit into one request. The first always fits. */
  List<Row> lowest(Target target, int bytes) {
    String batch =
        """
        WITH lowest AS (
          SELECT id, bytes FROM restante_outbox
          WHERE state = 'PENDING' AND target = ? ORDER BY id LIMIT ?),
        sized AS (SELECT id, SUM(bytes) OVER (ORDER BY id) AS total FROM lowest)
        SELECT o.id, item_id, item, attempts, early_acks, %s FROM sized CROSS JOIN restante_outbox o
        WHERE o.id = sized.id AND (total <= ? OR total = o.bytes) ORDER BY sized.id"""
            .formatted(TimeToLive.selected(dialect));
    return database.autoCommit(
        sql -> sql.list(batch, PendingRows::row, target.name(), BATCH_ITEMS, bytes));
  }

  /** Deletes the rows or makes them {@code SENT}. A crash leaves them all pending. */
  void confirm(List<Stored> rows, long fence) {
    if (rows.isEmpty()) {
      return;
    }
    List<Long> done = new ArrayList<>();
    List<List<?>> sent = new ArrayList<>();
    for (Stored stored : rows) {
      Row row = stored.row();
      if (stored.acknowledger() == null) {
        done.add(row.id());
      } else {
        sent.add(List.of(stored.acknowledger(), row.id(), fence, row.earlyAcks()));
      }
    }
    String markSent = "UPDATE restante_outbox SET state = 'SENT', code = NULL, acknowledger = ?";
    database.transaction(
        sql -> {
          delete(sql, done, fence);
          sql.updateEach(markSent + FENCED_ROW + " AND early_acks = ?", sent);
          return null;
        });
  }

  void postpone(Row row, String code, Duration delay, long fence) {
    String postpone =
        "UPDATE restante_outbox SET code = ?, attempts = attempts + 1, next_attempt = ? + "
            + dialect.now()
            + FENCED_ROW;
    long millis = Math.min(delay.toMillis(), Waits.LONGEST.toMillis());
    database.autoCommit(sql -> sql.update(postpone, code, millis, row.id(), fence));
  }

  /** Returns false if the row is unchanged. */
  boolean reject(Row row, String code, long fence) {
    String reject =
        "UPDATE restante_outbox SET state = 'REJECTED', code = ?, attempts = attempts + 1";
    return database.autoCommit(sql -> sql.update(reject + FENCED_ROW, code, row.id(), fence)) == 1;
  }

  private void delete(Sql sql, List<Long> ids, long fence) throws SQLException {
    if (ids.isEmpty()) {
      return;
    }
    // Without the hint, MariaDB may scan the table, and wait for uncommitted rows.
    String delete =
        dialect == Dialect.MARIADB
            ? "DELETE o FROM restante_outbox o FORCE INDEX (PRIMARY)"
            : "DELETE FROM restante_outbox";
    String places = String.join(",", Collections.nCopies(ids.size(), "?"));
    sql.update(
        delete + " WHERE id IN (" + places + ")" + FENCED,
        Stream.concat(ids.stream(), Stream.of(fence)).toArray());
  }

  private static Row row(ResultSet row) throws SQLException {
    return new Row(
        row.getLong("id"),
        row.getString("item_id"),
        row.getString("item"),
        row.getInt("attempts"),
        row.getInt("early_acks"),
        TimeToLive.age(row));
  }
}
