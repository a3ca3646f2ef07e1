package io.restante.driver;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/**
 * The sessions of a server at one moment. Without any privilege, a user sees and may end its own.
 */
final class ProcessList {

  private static final String QUERY =
      """
      SELECT ID, HOST, COMMAND = 'Sleep', STATE <=> 'Writing to net', TIME_MS
      FROM information_schema.PROCESSLIST
      """;

  private static final int UNKNOWN_THREAD = 1094;

  /** The answer of a statement that ended within this time may be on its way. */
  private static final Duration TRAVEL = Duration.ofSeconds(2);

  private final Connection connection;
  private final Map<Session, Activity> sessions = new HashMap<>();

  /**
   * @param duration how long the session has been idle, or has been running its statement
   */
  private record Activity(boolean isIdle, boolean isSending, Duration duration) {}

  ProcessList(Connection connection) throws SQLException {
    this.connection = connection;
    doNotWaitForGalera();
    try (Statement statement = connection.createStatement();
        ResultSet row = statement.executeQuery(QUERY)) {
      while (row.next()) {
        sessions.put(
            new Session(row.getLong(1), row.getString(2)),
            new Activity(row.getBoolean(3), row.getBoolean(4), Duration.ofMillis(row.getLong(5))));
      }
    }
  }

  /**
   * With {@code wsrep_sync_wait}, a query waits until the server has applied all earlier commits.
   * The question would then fail just when a statement takes long. A server that was built without
   * Galera does not know the variable.
   */
  private void doNotWaitForGalera() throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet row = statement.executeQuery("SHOW VARIABLES LIKE 'wsrep_sync_wait'")) {
      if (row.next() && row.getInt(2) != 0) {
        statement.execute("SET SESSION wsrep_sync_wait = 0");
      }
    }
  }

  /** Returns true if the session has a good reason for not having answered yet. */
  boolean isWorking(Session session) {
    Activity activity = sessions.get(session);
    if (activity == null) {
      return false;
    }
    return activity.isIdle() ? activity.duration().compareTo(TRAVEL) < 0 : !activity.isSending();
  }

  boolean isIdleFor(Session session, Duration time) {
    Activity activity = sessions.get(session);
    return activity != null && activity.isIdle() && activity.duration().compareTo(time) >= 0;
  }

  /** Ends the session if the server has it. The server rolls its transaction back. */
  void kill(Session session) throws SQLException {
    if (sessions.containsKey(session)) {
      try (Statement statement = connection.createStatement()) {
        statement.execute("KILL CONNECTION " + session.id());
      } catch (SQLException e) {
        if (e.getErrorCode() != UNKNOWN_THREAD) {
          throw e;
        }
      }
    }
  }
}
