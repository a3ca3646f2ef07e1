package io.restante.transaction.lastresource.table;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Runs statements on one connection to a database that decides commits.
 *
 * <ul>
 *   <li>It leaves the session as it was, because a proxy may pass it on to the application.
 *   <li>A write that returns is as durable as the server can make it. A plain query timeout can
 *       break this: it ends the wait for a replica, and the server then reports a success.
 * </ul>
 */
final class SqlSession {
  private final Connection connection;
  private final SqlDialect dialect;
  private final int seconds;
  private int isolation;

  /** Whether each statement is a transaction, for which this class is responsible. */
  private boolean commitsEach;

  /** Statements of one transaction. */
  interface Work<T> {
    T run() throws SQLException;
  }

  /**
   * Leaves the transactions to the owner of the connection.
   *
   * @param seconds the time limit of each statement, or 0 for that of the caller's transaction
   */
  SqlSession(Connection connection, SqlDialect dialect, int seconds) {
    this.connection = connection;
    this.dialect = dialect;
    this.seconds = seconds;
  }

  /** Returns a session in which each statement commits. The connection needs a network timeout. */
  static SqlSession committing(Connection connection, int seconds) throws SQLException {
    connection.setAutoCommit(true);
    SqlSession session = new SqlSession(connection, SqlDialect.of(connection), seconds);
    session.isolation = connection.getTransactionIsolation();
    session.commitsEach = true;
    return session;
  }

  Connection connection() {
    return connection;
  }

  SqlDialect dialect() {
    return dialect;
  }

  /** Returns the number of changed rows. */
  int update(String sql, String... values) throws SQLException {
    // MariaDB's max_statement_time does not end the wait for a replica. So it keeps auto-commit,
    // with which a lost node leaves no lock.
    if (commitsEach && dialect != SqlDialect.MARIADB) {
      return committed(() -> update(sql, values));
    }
    try (PreparedStatement statement = connection.prepareStatement(sql)) {
      return bound(statement, values).executeUpdate();
    }
  }

  /**
   * Returns the first column. It reads no uncommitted row, and takes no lock of {@code
   * SERIALIZABLE}, which could fail the application's transactions.
   *
   * @param limit 0 for all rows
   */
  List<String> column(String sql, int limit, String... values) throws SQLException {
    if (commitsEach
        && (isolation == Connection.TRANSACTION_READ_UNCOMMITTED
            || isolation == Connection.TRANSACTION_SERIALIZABLE)) {
      return rolledBack(() -> column(sql, limit, values));
    }
    try (PreparedStatement statement = connection.prepareStatement(sql)) {
      statement.setMaxRows(limit);
      try (ResultSet rows = bound(statement, values).executeQuery()) {
        List<String> texts = new ArrayList<>();
        while (rows.next()) {
          texts.add(rows.getString(1));
        }
        return texts;
      }
    }
  }

  /** Runs statements in the open transaction, or else in a new one that it commits. */
  <T> T committed(Work<T> work) throws SQLException {
    return commitsEach ? transaction(work, true) : work.run();
  }

  /** Runs statements in a new transaction, and rolls it back. */
  <T> T rolledBack(Work<T> work) throws SQLException {
    return transaction(work, false);
  }

  private <T> T transaction(Work<T> work, boolean commits) throws SQLException {
    boolean switchesIsolation =
        !dialect.hasLocalIsolation() && isolation != Connection.TRANSACTION_READ_COMMITTED;
    if (switchesIsolation) {
      connection.setTransactionIsolation(Connection.TRANSACTION_READ_COMMITTED);
    }
    connection.setAutoCommit(false);
    commitsEach = false;
    try {
      if (dialect.hasLocalIsolation()) {
        execute(
            "SET TRANSACTION ISOLATION LEVEL READ COMMITTED"
                + (dialect == SqlDialect.POSTGRESQL ? "; SELECT " + PostgresCommits.SETTINGS : ""));
      }
      T result = work.run();
      if (commits) {
        commit();
      }
      return result;
    } finally {
      commitsEach = true;
      if (!connection.isClosed()) {
        connection.rollback();
        connection.setAutoCommit(true);
        if (switchesIsolation) {
          connection.setTransactionIsolation(isolation);
        }
      }
    }
  }

  /**
   * Only PostgreSQL shows that a commit was cancelled. It gets the time limit, so that no server
   * process stays behind. Other commits end by the network timeout.
   */
  private void commit() throws SQLException {
    if (dialect != SqlDialect.POSTGRESQL) {
      connection.commit();
      return;
    }
    Optional<SQLException> doubt = PostgresCommits.doubt(execute("COMMIT"));
    if (doubt.isPresent()) {
      throw doubt.get();
    }
  }

  private SQLWarning execute(String sql) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      if (dialect == SqlDialect.POSTGRESQL) {
        statement.setQueryTimeout(seconds);
      }
      statement.execute(sql);
      return statement.getWarnings();
    }
  }

  private PreparedStatement bound(PreparedStatement statement, String... values)
      throws SQLException {
    if (seconds > 0) {
      statement.setQueryTimeout(seconds);
    }
    for (int i = 0; i < values.length; i++) {
      statement.setString(i + 1, values[i]);
    }
    return statement;
  }
}
