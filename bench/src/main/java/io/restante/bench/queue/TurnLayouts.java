package io.restante.bench.queue;

import io.restante.bench.BenchForm;
import io.restante.bench.Client;
import io.restante.bench.Figures;
import io.restante.bench.Load;
import io.restante.bench.Servers;
import io.restante.bench.WarmUp;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * Compares two ways to order the turns of subqueues, in plain JDBC: an index of {@code subqueue},
 * and a table of turns. Each transaction reads the next subqueues, and gives them new turns. There
 * is one connection, because these transactions would wait for the lock of their queue.
 */
public final class TurnLayouts {
  private static final int SUBQUEUES = 1_000;
  private static final String KEY =
      "fairness_key VARCHAR(128) CHARACTER SET ascii COLLATE ascii_nopad_bin NOT NULL";
  private static final List<String> TABLES =
      List.of(
          "CREATE TABLE with_index LIKE subqueue",
          "CREATE TABLE with_table LIKE subqueue",
          "ALTER TABLE with_table DROP KEY subqueue_turn",
          "CREATE TABLE turns (queue_id BIGINT, priority TINYINT, turn BIGINT, %s,".formatted(KEY)
              + " PRIMARY KEY (queue_id, priority, turn))",
          "INSERT INTO with_index SELECT 1, CONCAT('k', seq), 4, 1e9, 0, 0, seq FROM seq_1_to_"
              + SUBQUEUES,
          "INSERT INTO with_table SELECT * FROM with_index",
          "INSERT INTO turns SELECT queue_id, priority, turn, fairness_key FROM with_index");
  private static final String NEXT_TURNS =
      " WHERE queue_id = 1 AND priority = 4 AND turn >= ? ORDER BY turn LIMIT ?";

  private final BenchForm form;
  private final Servers servers;
  private final Figures figures;

  public TurnLayouts(BenchForm form, Servers servers, Figures figures) {
    this.form = form;
    this.servers = servers;
    this.figures = figures;
  }

  public void run() {
    try (Connection connection = servers.jdbc().connect();
        Statement statement = connection.createStatement()) {
      for (String sql : TABLES) {
        statement.execute(sql);
      }
      connection.commit();
      Layout index = new Layout(connection, false);
      Layout table = new Layout(connection, true);
      for (int turns : new int[] {1, 16}) {
        String name = "turns" + turns;
        new WarmUp(figures, form.warmUp())
            .rounds(
                form.warmUp(),
                dropped -> {
                  dropped.add(name + ".index", index.perSecond(turns));
                  dropped.add(name + ".table", table.perSecond(turns));
                });
        form.alternate(
            () -> figures.add(name + ".index", index.perSecond(turns)),
            () -> figures.add(name + ".table", table.perSecond(turns)));
        figures.ratio(name + ".indexVsTable", name + ".index", name + ".table");
      }
    } catch (SQLException e) {
      throw new IllegalStateException(e);
    }
  }

  /** The subqueues of one layout. Their turns are consecutive numbers. */
  private final class Layout {
    private final Connection connection;
    private final boolean hasTable;
    private final String subqueues;
    private long first = 1;

    Layout(Connection connection, boolean hasTable) {
      this.connection = connection;
      this.hasTable = hasTable;
      this.subqueues = hasTable ? "with_table" : "with_index";
    }

    double perSecond(int turns) {
      return Load.closed(1, form.round(), i -> Client.of(() -> take(turns), () -> {})).perSecond();
    }

    private int take(int turns) {
      try {
        List<Object> keysAndTurns = new ArrayList<>();
        for (String key : nextKeys(turns)) {
          keysAndTurns.addAll(List.of(key, first + SUBQUEUES + keysAndTurns.size() / 2));
        }
        execute(
            "INSERT INTO %s VALUES %s".formatted(subqueues, rows("(1, ?, 4, 0, 0, 0, ?)", turns))
                + " ON DUPLICATE KEY UPDATE ready = ready - 1, first_place = first_place + 1,"
                + " turn = VALUES(turn)",
            keysAndTurns);
        if (hasTable) {
          execute("DELETE FROM turns" + NEXT_TURNS, List.of(first, turns));
          execute(
              "INSERT INTO turns (queue_id, priority, fairness_key, turn) VALUES "
                  + rows("(1, 4, ?, ?)", turns),
              keysAndTurns);
        }
        connection.commit();
        first += turns;
        return turns;
      } catch (SQLException e) {
        throw new IllegalStateException(e);
      }
    }

    private List<String> nextKeys(int turns) throws SQLException {
      String sql =
          "SELECT s.fairness_key, s.ready, s.first_place, s.in_flight FROM (SELECT fairness_key FROM "
              + (hasTable ? "turns" : "with_index FORCE INDEX (subqueue_turn)")
              + NEXT_TURNS
              + ") k STRAIGHT_JOIN %s s FORCE INDEX (PRIMARY)".formatted(subqueues)
              + " ON s.queue_id = 1 AND s.fairness_key = k.fairness_key";
      List<String> keys = new ArrayList<>();
      try (PreparedStatement select = prepare(sql, List.of(first, turns));
          ResultSet rows = select.executeQuery()) {
        while (rows.next()) {
          keys.add(rows.getString(1));
        }
      }
      if (keys.size() != turns) {
        throw new IllegalStateException("Found " + keys.size() + " turns instead of " + turns);
      }
      return keys;
    }

    private void execute(String sql, List<Object> arguments) throws SQLException {
      try (PreparedStatement statement = prepare(sql, arguments)) {
        statement.executeUpdate();
      }
    }

    /** The driver keeps the statement prepared after it is closed. */
    private PreparedStatement prepare(String sql, List<Object> arguments) throws SQLException {
      PreparedStatement statement = connection.prepareStatement(sql);
      for (int i = 0; i < arguments.size(); i++) {
        statement.setObject(i + 1, arguments.get(i));
      }
      return statement;
    }
  }

  private static String rows(String row, int count) {
    return String.join(", ", Collections.nCopies(count, row));
  }
}
