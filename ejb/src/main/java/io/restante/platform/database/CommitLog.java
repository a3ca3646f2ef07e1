package io.restante.platform.database;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;

/**
 * A log that can store a commit before InnoDB shows it. The filters {@code binlog_do_db} and {@code
 * binlog_ignore_db} can keep Restante's schema out of both logs. Before MariaDB 11.2, only an
 * administrator can read these filters, so a write has to show their effect.
 */
public enum CommitLog {
  BINARY("@@last_gtid"),
  GALERA("WSREP_LAST_WRITTEN_GTID()");

  /** Does not wait for the lock of a backup, which may last for minutes. */
  private static final String WRITE =
      "SET STATEMENT lock_wait_timeout = 0 FOR INSERT INTO flush_marker (id, number)"
          + " VALUES (0, UUID_SHORT()) ON DUPLICATE KEY UPDATE number = VALUES(number)";

  /** MariaDB 12.3 can keep the binary log in InnoDB, which flushes it with the commit. */
  private static final String IS_IN_INNODB =
      "SELECT COUNT(*) FROM information_schema.GLOBAL_VARIABLES"
          + " WHERE VARIABLE_NAME = 'BINLOG_STORAGE_ENGINE' AND VARIABLE_VALUE <> '' LIMIT 1";

  private final String lastCommit;

  CommitLog(String lastCommitOfSession) {
    lastCommit = "SELECT " + lastCommitOfSession + " LIMIT 1";
  }

  /**
   * Returns true if this log stores a commit of Restante before it is visible. Commits a change of
   * row 0 of {@code flush_marker}, and locks only this row. A crash leaves a value that nothing
   * reads.
   *
   * @param connection a connection with auto-commit
   */
  public boolean storesCommitsFirst(Connection connection) throws SQLException {
    if (this == BINARY && !value(connection, IS_IN_INNODB).equals("0")) {
      return false;
    }
    String before = value(connection, lastCommit);
    try (PreparedStatement write =
        connection.prepareStatement(WRITE, Statement.NO_GENERATED_KEYS)) {
      write.executeUpdate();
    }
    return !value(connection, lastCommit).equals(before);
  }

  private static String value(Connection connection, String query) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet row = statement.executeQuery(query)) {
      row.next();
      return String.valueOf(row.getString(1));
    }
  }
}
