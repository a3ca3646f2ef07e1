package io.restante.platform.database;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Optional;

/** Checks that a commit survives a crash of the database once the database has confirmed it. */
public final class FlushCheck {
  private static final String REMEDY = SqlResource.read("flush-remedy.sql");
  private static final String OTHER_GALERA_SERVER = SqlResource.read("other-galera-server.sql");

  private static final String FLUSHES_LAST =
      "SELECT @@global.innodb_flush_log_at_trx_commit IN (1, 3) AND NOT @@global.log_bin LIMIT 1";

  private FlushCheck() {}

  /** Returns the statement that makes commits durable, or nothing if they are. */
  public static Optional<String> remedy(Connection connection) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      String remedy;
      try (ResultSet row = statement.executeQuery(REMEDY)) {
        row.next();
        remedy = row.getString(1);
      }
      return remedy == null || hasOtherGaleraServer(statement)
          ? Optional.empty()
          : Optional.of(remedy);
    }
  }

  /**
   * Returns true if a commit is visible first, and durable when it is confirmed. A binary log and
   * Galera store it before it is visible.
   */
  public static boolean showsCommitsBeforeFlush(Connection connection) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      boolean flushesLast;
      try (ResultSet row = statement.executeQuery(FLUSHES_LAST)) {
        flushesLast = row.next() && row.getBoolean(1);
      }
      return flushesLast && !hasOtherGaleraServer(statement);
    }
  }

  /** Galera confirms a commit only after all its servers have received it. */
  private static boolean hasOtherGaleraServer(Statement statement) throws SQLException {
    try (ResultSet row = statement.executeQuery(OTHER_GALERA_SERVER)) {
      return row.next() && row.getBoolean(1);
    }
  }
}
