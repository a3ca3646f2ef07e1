package io.restante.bench.fleet;

import io.restante.server.EmbeddedMariaDb;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;

/** Single statements on one database server, each with its own connection and commit. */
record StatementRunner(EmbeddedMariaDb database) {
  /** Returns the first value of a query, or an empty text for another statement. */
  String run(String sql) {
    try (Connection connection = database.connect();
        Statement statement = connection.createStatement()) {
      connection.setTransactionIsolation(Connection.TRANSACTION_READ_COMMITTED);
      if (!statement.execute(sql)) {
        return "";
      }
      try (ResultSet row = statement.getResultSet()) {
        row.next();
        return row.getString(1);
      }
    } catch (SQLException e) {
      throw new IllegalStateException(sql, e);
    }
  }

  long number(String query) {
    return Long.parseLong(run(query));
  }

  long status(String variable) {
    return number(
        "SELECT variable_value FROM information_schema.global_status WHERE variable_name = '%s'"
            .formatted(variable));
  }
}
