package io.restante.test.failover;

import java.sql.Connection;
import java.sql.Driver;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;

/** Short forms of JDBC for the tests of the driver. */
final class JdbcCalls {
  private JdbcCalls() {}

  /**
   * Returns the sets of options: none, those that the manual names, and those of other protocols.
   */
  static List<String> options() {
    return List.of(
        "useServerPrepStmts=false",
        "useServerPrepStmts=true",
        "useServerPrepStmts=true&disablePipeline=true",
        "useServerPrepStmts=true&useBulkStmts=true",
        "useServerPrepStmts=true&cachePrepStmts=false&allowMultiQueries=true",
        "useServerPrepStmts=true&connectionTimeZone=UTC&forceConnectionTimeZoneToSession=true"
            + "&socketTimeout=0&sessionVariables=idle_transaction_timeout=20"
            + "&initSql=SET innodb_lock_wait_timeout=5",
        "rewriteBatchedStatements=true&useBulkStmtsForInserts=false");
  }

  /** Takes a connection to the schema {@code shop}, as the pool does. */
  static Connection connect(Driver driver, int port, String password, String options)
      throws SQLException {
    Properties login = new Properties();
    login.setProperty("user", "restante");
    login.setProperty("password", password);
    Connection connection =
        driver.connect("jdbc:mariadb://127.0.0.1:%d/shop?%s".formatted(port, options), login);
    connection.beginRequest();
    return connection;
  }

  static void execute(Connection connection, String... statements) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      for (String sql : statements) {
        statement.execute(sql);
      }
    }
  }

  /** Runs a prepared statement. Returns its {@link #results}. */
  static String query(Connection connection, String sql, int... parameters) throws SQLException {
    try (PreparedStatement statement = connection.prepareStatement(sql)) {
      for (int i = 0; i < parameters.length; i++) {
        statement.setInt(i + 1, parameters[i]);
      }
      return results(statement, statement.execute());
    }
  }

  static int[] batch(PreparedStatement statement, int... values) throws SQLException {
    for (int value : values) {
      statement.setInt(1, value);
      statement.addBatch();
    }
    return statement.executeBatch();
  }

  /** Returns all rows and update counts, such as {@code [1, 2] 0}. */
  static String results(Statement statement, boolean startsWithRows) throws SQLException {
    List<String> results = new ArrayList<>();
    boolean hasRows = startsWithRows;
    while (hasRows || statement.getUpdateCount() != -1) {
      results.add(
          hasRows
              ? values(statement.getResultSet())
              : Integer.toString(statement.getUpdateCount()));
      hasRows = statement.getMoreResults();
    }
    return String.join(" ", results);
  }

  static String values(ResultSet rows) throws SQLException {
    List<String> values = new ArrayList<>();
    while (rows.next()) {
      for (int column = 1; column <= rows.getMetaData().getColumnCount(); column++) {
        values.add(rows.getString(column));
      }
    }
    return values.toString();
  }
}
