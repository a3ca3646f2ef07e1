package io.restante.test.jms.recorded;

import jakarta.transaction.UserTransaction;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLIntegrityConstraintViolationException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import javax.sql.DataSource;

/** The cases with SQL on {@code RestanteDS}. Each answer ends with the number of stored rows. */
record SqlCases(DataSource database, UserTransaction transaction, JmsCases jms) {
  private static final String INSERT = "INSERT INTO shop.recorded (n) VALUES (0)";
  private static final String SEVEN_ROWS = INSERT + ", (0)".repeat(6);

  Map<String, Callable<Object>> all() {
    return Map.of(
        "rowCountAfterCall", sql(SEVEN_ROWS, "CALL shop.recorded_update()", "SELECT ROW_COUNT()"),
        "warningOfCall", sql(INSERT, "CALL shop.recorded_warn()"),
        "lastInsertId", sql(INSERT, INSERT, "SELECT LAST_INSERT_ID()"),
        "foundRows",
            sql(
                SEVEN_ROWS,
                "SELECT SQL_CALC_FOUND_ROWS n FROM shop.recorded LIMIT 1",
                "SELECT FOUND_ROWS()"),
        "savepoint", sql(INSERT, "SAVEPOINT s", INSERT, "ROLLBACK TO s"),
        "caughtDuplicate", sql(INSERT, "INSERT INTO shop.recorded VALUES (1, 0)", INSERT),
        "batch", withSend(this::batch),
        "beanRollsBackTwice", onNewTables(() -> jms.askBean(2, INSERT)),
        "beanCallsTruncate",
            onNewTables(() -> jms.askBean(0, INSERT, "CALL shop.recorded_truncate()")));
  }

  /** Returns the first value or the update count of each statement, and its warning. */
  static List<String> run(DataSource database, String... statements) throws SQLException {
    List<String> results = new ArrayList<>();
    try (Connection connection = database.getConnection()) {
      for (String sql : statements) {
        try (Statement statement = connection.createStatement()) {
          ResultSet rows = statement.execute(sql) ? statement.getResultSet() : null;
          results.add(
              rows != null && rows.next()
                  ? rows.getString(1)
                  : statement.getUpdateCount() + " changed");
          if (statement.getWarnings() != null) {
            results.add("warning");
          }
        } catch (SQLIntegrityConstraintViolationException duplicate) {
          results.add("error " + duplicate.getErrorCode());
        }
      }
    }
    return results;
  }

  private Object batch() throws SQLException {
    try (Connection connection = database.getConnection();
        PreparedStatement update =
            connection.prepareStatement("UPDATE shop.recorded SET n = n + 1 WHERE id <= ?")) {
      run(database, SEVEN_ROWS);
      for (int id : List.of(0, 3, 9)) {
        update.setInt(1, id);
        update.addBatch();
      }
      return Arrays.toString(update.executeBatch());
    }
  }

  private Callable<Object> sql(String... statements) {
    return withSend(() -> run(database, statements));
  }

  private Callable<Object> withSend(Callable<Object> work) {
    return onNewTables(
        () -> {
          transaction.begin();
          jms.send("sent");
          Object result = work.call();
          transaction.commit();
          return result + " " + jms.receiveAll(null);
        });
  }

  private Callable<Object> onNewTables(Callable<Object> work) {
    return () -> {
      run(
          database,
          "CREATE OR REPLACE TABLE shop.recorded (id INT AUTO_INCREMENT PRIMARY KEY, n INT)",
          "CREATE OR REPLACE TABLE shop.recorded_staging (id INT PRIMARY KEY)",
          "CREATE OR REPLACE PROCEDURE shop.recorded_update() UPDATE shop.recorded SET n = 1",
          "CREATE OR REPLACE PROCEDURE shop.recorded_warn() SIGNAL SQLSTATE '01000'",
          "CREATE OR REPLACE PROCEDURE shop.recorded_truncate() TRUNCATE shop.recorded_staging");
      return work.call() + " rows " + run(database, "SELECT COUNT(*) FROM shop.recorded");
    };
  }
}
