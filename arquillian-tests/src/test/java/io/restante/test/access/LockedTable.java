package io.restante.test.access;

import static org.awaitility.Awaitility.await;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;

/** A table for which all statements of the nodes wait, until this object is closed. */
final class LockedTable implements AutoCloseable {
  private static final String WAITING =
      "SELECT 1 FROM information_schema.processlist"
          + " WHERE state = 'Waiting for table metadata lock' AND info RLIKE ?";

  private final Connection connection;

  /** Takes over the connection. */
  LockedTable(Connection connection, String table) throws SQLException {
    this.connection = connection;
    try (Statement statement = connection.createStatement()) {
      statement.execute("LOCK TABLES " + table + " WRITE");
    }
  }

  /** Waits until a statement with this regular expression waits for the table. */
  void awaitStatement(String pattern) {
    await("a statement with " + pattern).atMost(Duration.ofSeconds(20)).until(() -> waits(pattern));
  }

  private boolean waits(String pattern) throws SQLException {
    try (PreparedStatement select = connection.prepareStatement(WAITING)) {
      select.setString(1, pattern);
      try (ResultSet rows = select.executeQuery()) {
        return rows.next();
      }
    }
  }

  @Override
  public void close() {
    unlock();
  }

  void unlock() {
    try {
      connection.close();
    } catch (SQLException e) {
      throw new IllegalStateException(e);
    }
  }
}
