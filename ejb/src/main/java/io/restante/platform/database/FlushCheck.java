package io.restante.platform.database;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Optional;

/** Checks that a commit survives a crash of the database once the database has confirmed it. */
public final class FlushCheck {
  /** SQL for a server and its run. {@code UUID_SHORT} has the server's id and its time of start. */
  public static final String SERVER_RUN =
      "CONCAT(@@hostname, ':', @@port, ' (run ', UUID_SHORT() >> 24, ')')";

  private static final String REMEDY = SqlResource.read("flush-remedy.sql");
  private static final String OTHER_GALERA_SERVER = SqlResource.read("other-galera-server.sql");
  private static final String UNBUFFERED_LOG = SqlResource.read("unbuffered-log.sql");

  private static final String SETTINGS =
      "SELECT %s, @@global.innodb_flush_log_at_trx_commit IN (1, 3), @@global.log_bin LIMIT 1"
          .formatted(SERVER_RUN);

  /**
   * The settings that decide whether a visible commit is durable.
   *
   * @param run see {@link #SERVER_RUN}. The filters of the log change only with a restart
   * @param flushes whether InnoDB flushes a commit before it confirms it
   * @param log the log that may have a commit before it is visible
   */
  public record Server(String run, boolean flushes, Optional<CommitLog> log) {}

  private FlushCheck() {}

  /** Returns the statement that makes commits durable, or nothing if they are. */
  public static Optional<String> remedy(Connection connection) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      String remedy;
      try (ResultSet row = statement.executeQuery(REMEDY)) {
        row.next();
        remedy = row.getString(1);
      }
      return remedy == null || hasOtherGaleraServer(connection)
          ? Optional.empty()
          : Optional.of(remedy);
    }
  }

  public static Server server(Connection connection) throws SQLException {
    boolean isGalera = hasOtherGaleraServer(connection);
    try (Statement statement = connection.createStatement();
        ResultSet row = statement.executeQuery(SETTINGS)) {
      row.next();
      Optional<CommitLog> log =
          isGalera
              ? Optional.of(CommitLog.GALERA)
              : row.getBoolean(3) ? Optional.of(CommitLog.BINARY) : Optional.empty();
      return new Server(row.getString(1), row.getBoolean(2), log);
    }
  }

  /** Returns true if the server's crash recovery has a much higher risk to damage tables. */
  public static boolean hasUnbufferedLog(Connection connection) throws SQLException {
    return isTrue(connection, UNBUFFERED_LOG);
  }

  /** Galera confirms a commit only after all its servers have received it. */
  public static boolean hasOtherGaleraServer(Connection connection) throws SQLException {
    return isTrue(connection, OTHER_GALERA_SERVER);
  }

  private static boolean isTrue(Connection connection, String query) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet row = statement.executeQuery(query)) {
      return row.next() && row.getBoolean(1);
    }
  }
}
