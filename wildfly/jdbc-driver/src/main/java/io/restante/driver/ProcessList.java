package io.restante.driver;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;

/**
 * The sessions of a server at one moment. Without any privilege, a user sees and may end its own.
 * While a session runs a routine or trigger of another definer, it counts as the definer's.
 */
final class ProcessList {

  private static final String QUERY =
      SqlText.WITHOUT_LIMITS
          + """
      SELECT ID, HOST, COMMAND = 'Sleep', STATE <=> 'Writing to net', TIME_MS
      FROM information_schema.PROCESSLIST
      """;

  private static final int UNKNOWN_THREAD = 1094;
  private static final int NOT_OWNER = 1095;

  /** The answer of a statement that ended within this time may be on its way. */
  private static final Duration MAX_RESPONSE_DELAY = Duration.ofSeconds(2);

  private final Connection connection;
  private final Map<Long, Activity> sessions = new HashMap<>();
  private final String run;

  /**
   * @param duration how long the session has been idle, or has been running its statement
   */
  private record Activity(String client, boolean isIdle, boolean isSending, Duration duration) {}

  ProcessList(Connection connection) throws SQLException {
    this.connection = connection;
    doNotWaitForGalera();
    try (Statement statement = connection.createStatement();
        ResultSet row = statement.executeQuery(QUERY)) {
      while (row.next()) {
        sessions.put(
            row.getLong(1),
            new Activity(
                row.getString(2),
                row.getBoolean(3),
                row.getBoolean(4),
                Duration.ofMillis(row.getLong(5))));
      }
    }
    try (Statement statement = connection.createStatement();
        ResultSet row = statement.executeQuery("SELECT " + DatabaseSessionId.SERVER_RUN_SQL)) {
      run = row.next() ? row.getString(1) : "";
    }
  }

  /**
   * With {@code wsrep_sync_wait}, a query waits until the server has applied all earlier commits.
   * The probe would then fail just when a statement takes long. A server that was built without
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
  boolean isWorking(DatabaseSessionId session) throws SQLException {
    Activity activity = activity(session);
    if (activity == null) {
      return isHidden(session);
    }
    return activity.isIdle()
        ? activity.duration().compareTo(MAX_RESPONSE_DELAY) < 0
        : !activity.isSending();
  }

  boolean isIdleFor(DatabaseSessionId session, Duration time) {
    Activity activity = activity(session);
    return activity != null && activity.isIdle() && activity.duration().compareTo(time) >= 0;
  }

  /**
   * Ends the session if the server has it. The server rolls its transaction back.
   *
   * @return false if the session cannot be ended until its routine has ended
   */
  boolean kill(DatabaseSessionId session) throws SQLException {
    if (activity(session) == null) {
      return !isHidden(session);
    }
    try (Statement statement = connection.createStatement()) {
      statement.execute("KILL CONNECTION " + session.id());
      return true;
    } catch (SQLException e) {
      if (e.getErrorCode() != UNKNOWN_THREAD && e.getErrorCode() != NOT_OWNER) {
        throw e;
      }
      return e.getErrorCode() == UNKNOWN_THREAD;
    }
  }

  /** Returns null if the list lacks the session. */
  private Activity activity(DatabaseSessionId session) {
    Activity activity = sessions.get(session.id());
    boolean same =
        activity != null
            && (run.equals(session.run()) || Objects.equals(activity.client(), session.client()));
    return same ? activity : null;
  }

  /**
   * Returns true if the server has the session, but shows it only with the privilege {@code
   * PROCESS}. The error of a question about its plan tells this apart from a session that has
   * ended.
   */
  private boolean isHidden(DatabaseSessionId session) throws SQLException {
    if (!run.equals(session.run())) {
      return false;
    }
    try (Statement statement = connection.createStatement()) {
      statement.execute("SHOW EXPLAIN FOR " + session.id());
      return true;
    } catch (SQLException e) {
      if (String.valueOf(e.getSQLState()).startsWith("08")) {
        throw e;
      }
      // Any other error than this one is that of a session whose routine has just ended.
      return e.getErrorCode() != UNKNOWN_THREAD;
    }
  }
}
