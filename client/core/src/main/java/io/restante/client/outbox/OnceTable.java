package io.restante.client.outbox;

import io.restante.client.database.Database;
import io.restante.client.database.Dialect;
import io.restante.client.database.Sql;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;

/** The table {@code restante_once}, with a row for each effect that has happened. */
record OnceTable(Database database, Dialect dialect, Duration retention) {
  private static final int LONGEST_KEY = 300;
  private static final int PRUNED_ROWS = 500;

  /**
   * Locks only the new row. If another transaction has inserted the same one, waits for its end.
   */
  boolean insert(Sql sql, String scope, String id) throws SQLException {
    String insert =
        dialect.insertIfAbsent(
            "restante_once (scope, id, created_at) VALUES (?, ?, " + dialect.now() + ")");
    return sql.update(insert, requireKey("scope", scope), requireKey("id", id)) == 1;
  }

  /**
   * Deletes one batch of old rows, which it locks by key. A crash leaves them for the next run.
   * Returns true if there may be more.
   */
  boolean prune() {
    String isOld = "created_at < " + dialect.now() + " - " + retention.toMillis();
    String oldest =
        "SELECT scope, id FROM restante_once WHERE " + isOld + " ORDER BY created_at LIMIT ?";
    List<List<String>> keys =
        database.autoCommit(
            sql ->
                sql.list(oldest, row -> List.of(row.getString(1), row.getString(2)), PRUNED_ROWS));
    if (!keys.isEmpty()) {
      database.transaction(
          sql -> {
            sql.updateEach(
                "DELETE FROM restante_once WHERE scope = ? AND id = ? AND " + isOld, keys);
            return null;
          });
    }
    return keys.size() == PRUNED_ROWS;
  }

  /** MariaDB would cut a longer key, and so confuse two effects. */
  private static String requireKey(String name, String key) {
    if (key == null || key.isEmpty() || key.length() > LONGEST_KEY) {
      throw new IllegalArgumentException(name + " must have 1 to " + LONGEST_KEY + " characters.");
    }
    return key;
  }
}
