package io.restante.bench.fleet;

import io.restante.server.EmbeddedMariaDb;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;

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

  void inTransaction(String... statements) {
    try (Connection connection = database.connect();
        Statement statement = connection.createStatement()) {
      connection.setTransactionIsolation(Connection.TRANSACTION_READ_COMMITTED);
      connection.setAutoCommit(false);
      for (String sql : statements) {
        statement.execute(sql);
      }
      connection.commit();
    } catch (SQLException e) {
      throw new IllegalStateException(statements[0], e);
    }
  }

  /** Returns a time as the tables have it, in quotes. */
  static String literal(Instant time) {
    return "'" + LocalDateTime.ofInstant(time, ZoneOffset.UTC).truncatedTo(ChronoUnit.MILLIS) + "'";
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
