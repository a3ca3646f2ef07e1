package io.restante.bench.queue;

import io.restante.bench.BenchForm;
import io.restante.bench.Figures;
import io.restante.bench.JdbcSystem;
import io.restante.bench.Load;
import io.restante.bench.WarmUp;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.StringJoiner;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Compares two ways to keep the order of turns, in plain JDBC: an index of the subqueues, and a
 * table of its own. Each transaction reads the first turns, and gives their subqueues new ones.
 */
record TurnLayouts(BenchForm form, JdbcSystem jdbc, Figures figures) {
  private static final int KEYS = 10_000;
  private static final int TURNS = 16;
  private static final String COLUMNS =
      " (queue_id BIGINT, name VARCHAR(128) CHARACTER SET ascii, priority TINYINT, turn BIGINT, ready BIGINT, ";
  private static final String BY_KEY = "PRIMARY KEY (queue_id, name, priority)";
  private static final String NEW_TURNS =
      "JSON_TABLE(?, '$[*]' COLUMNS (name VARCHAR(128) CHARACTER SET ascii PATH '$[0]', turn BIGINT PATH '$[1]')) k";

  void run() {
    create("turns_indexed", BY_KEY + ", KEY (queue_id, priority, turn))");
    create("turns_plain", BY_KEY + ")");
    create("turns_ordered", "PRIMARY KEY (queue_id, priority, turn))");
    new WarmUp(figures, form.warmUp())
        .rounds(
            form.warmUp(),
            dropped -> {
              dropped.add("index", load(false).perSecond());
              dropped.add("table", load(true).perSecond());
            });
    form.alternate(
        () -> figures.add("turns.index.jdbc", load(false).perSecond()),
        () -> figures.add("turns.table.jdbc", load(true).perSecond()));
    figures.ratio("turns.indexVsTable", "turns.index.jdbc", "turns.table.jdbc");
  }

  private void create(String table, String keys) {
    try (Connection connection = jdbc.connect();
        Statement statement = connection.createStatement()) {
      statement.execute("CREATE TABLE " + table + COLUMNS + keys);
      statement.execute(
          "INSERT INTO " + table + " SELECT 1, CONCAT('k', seq), 4, seq, 0 FROM seq_1_to_" + KEYS);
      connection.commit();
    } catch (SQLException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Uses one client, because the lock of a queue allows only one transaction at a time. */
  private Load load(boolean ownTable) {
    return Load.closed(1, form.round(), i -> jdbc.client(connection -> work(connection, ownTable)));
  }

  private static JdbcSystem.Work work(Connection connection, boolean ownTable) throws SQLException {
    PreparedStatement read =
        connection.prepareStatement(
            "SELECT name, turn FROM "
                + (ownTable ? "turns_ordered" : "turns_indexed")
                + " WHERE queue_id = 1 AND priority = 4 AND turn > ? ORDER BY turn LIMIT "
                + TURNS);
    PreparedStatement update =
        connection.prepareStatement(
            "UPDATE "
                + NEW_TURNS
                + " STRAIGHT_JOIN "
                + (ownTable ? "turns_plain" : "turns_indexed")
                + " s FORCE INDEX (PRIMARY) ON s.queue_id = 1 AND s.name = k.name AND s.priority = 4"
                + " SET s.turn = k.turn, s.ready = s.ready + 1");
    PreparedStatement delete =
        connection.prepareStatement(
            "DELETE FROM turns_ordered WHERE queue_id = 1 AND priority = 4 AND turn BETWEEN ? AND ?");
    PreparedStatement insert =
        connection.prepareStatement(
            "INSERT INTO turns_ordered SELECT 1, k.name, 4, k.turn, 0 FROM " + NEW_TURNS);
    AtomicLong last = new AtomicLong();
    return () -> {
      StringJoiner turns = new StringJoiner(",", "[", "]");
      read.setLong(1, last.get());
      try (ResultSet row = read.executeQuery()) {
        while (row.next()) {
          last.set(row.getLong(2));
          turns.add("[\"" + row.getString(1) + "\"," + (last.get() + KEYS) + "]");
        }
      }
      update.setString(1, turns.toString());
      int given = update.executeUpdate();
      if (ownTable) {
        delete.setLong(1, last.get() - TURNS + 1);
        delete.setLong(2, last.get());
        delete.executeUpdate();
        insert.setString(1, turns.toString());
        insert.executeUpdate();
      }
      connection.commit();
      return given;
    };
  }
}
