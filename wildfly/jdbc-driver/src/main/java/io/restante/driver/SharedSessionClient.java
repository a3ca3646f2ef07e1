package io.restante.driver;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.mariadb.jdbc.Configuration;
import org.mariadb.jdbc.client.Completion;
import org.mariadb.jdbc.client.util.ClosableLock;
import org.mariadb.jdbc.message.ClientMessage;
import org.mariadb.jdbc.message.client.BulkExecutePacket;
import org.mariadb.jdbc.message.client.ChangeDbPacket;
import org.mariadb.jdbc.message.client.ExecutePacket;
import org.mariadb.jdbc.message.client.QueryPacket;
import org.mariadb.jdbc.message.client.ResetPacket;
import org.mariadb.jdbc.util.constants.ServerStatus;

/**
 * Isolates Restante and the applications from each other in a database session that they share. The
 * statements of Restante run in the schema and with the variables of the login, whatever the
 * application has set, and without the server's restrictions of queries. The application's
 * statements see no difference. An unchanged session costs nothing.
 */
class SharedSessionClient extends TransactionGuardClient {
  private static final String TRACK_STATE_CHANGES = "SET session_track_state_change = ON";

  /**
   * A server that was built without Galera does not know {@code wsrep_on}. The limit overrides
   * {@code sql_select_limit}.
   */
  private static final String SETTINGS_QUERY =
      """
      SELECT LOWER(VARIABLE_NAME), VARIABLE_VALUE FROM information_schema.SESSION_VARIABLES
      WHERE VARIABLE_NAME IN ('wsrep_on', 'innodb_rollback_on_timeout', '%s') LIMIT 100
      """
          .formatted(String.join("', '", SessionState.VARIABLES));

  /**
   * Lets a transaction begin only when the server has applied all earlier commits of its cluster,
   * whether it begins with a read or a write. Otherwise, a new writer could answer with stale rows.
   */
  private static final String WAIT_FOR_CLUSTER = "SET wsrep_sync_wait = @@wsrep_sync_wait | 7";

  /**
   * After a reset of the session, MariaDB 10.11 shows the variable, but no longer waits. So a new
   * session waits once. Afterwards, the server stays current for as long as it is the writer.
   */
  private static final String CATCH_UP = "SELECT 1";

  private final SessionState state = new SessionState();
  private boolean isQuiet;
  private boolean waitsForCluster;

  /** Statements of the driver or of the pool. */
  interface Steps {
    void run() throws SQLException;
  }

  SharedSessionClient(Configuration host, ClosableLock lock) throws SQLException {
    super(host, lock);
  }

  SessionState state() {
    return state;
  }

  /** Reads the settings of a new session, and lets the server flag its changes. */
  void readSettings() throws SQLException {
    Map<String, String> values = new HashMap<>();
    ResultSet row = (ResultSet) execute(new QueryPacket(SETTINGS_QUERY), false).get(0);
    while (row.next()) {
      values.put(row.getString(1), row.getString(2));
    }
    state.loggedIn(values);
    state.setsUp(getContext().getConf().sessionVariables());
    state.setsUp(getContext().getConf().initSql());
    if ("ON".equals(values.get("wsrep_on"))) {
      runsOnGalera();
      waitsForCluster = !urlSets("wsrep_sync_wait");
    }
    if ("ON".equals(values.get("innodb_rollback_on_timeout"))) {
      transaction().timeoutRollsBack();
    }
    readCounters();
    if (waitsForCluster) {
      send(WAIT_FOR_CLUSTER);
      send(CATCH_UP);
    }
    send(TRACK_STATE_CHANGES);
  }

  private boolean urlSets(String variable) {
    return Objects.toString(getContext().getConf().sessionVariables(), "").contains(variable);
  }

  /** Gives a session that only Restante uses its variables for good. */
  void dedicate() throws SQLException {
    if (state.needsSwitch()) {
      state.dedicate();
      send("SET " + state.restrictions());
    }
  }

  /** Runs statements whose changes need no reset, because their sender undoes them. */
  void quietly(Steps steps) throws SQLException {
    boolean before = isQuiet;
    isQuiet = true;
    try {
      steps.run();
    } finally {
      isQuiet = before;
    }
  }

  /** Ends the limit of idle time that Restante has set for a transaction. */
  void endIdleLimit() throws SQLException {
    send(SessionState.END_IDLE_LIMIT);
    state.idleLimitEnded();
  }

  /** Returns to the schema of the login. */
  void goHome() throws SQLException {
    use(getContext().getConf().database());
  }

  /**
   * Makes the session as it was after the login. The server rolls back, releases all locks, and
   * forgets variables, temporary tables and prepared statements.
   */
  void resetSession() throws SQLException {
    transaction().reset();
    quietly(() -> execute(ResetPacket.INSTANCE, false));
    getContext().resetPrepareCache();
    getContext().setCharset(null);
    getContext().setServerReadOnly(false);
    getContext().setTransactionIsolationLevel(null);
    List<String> statements = new ArrayList<>();
    statements.add(createSessionVariableQuery(getContext()));
    String initSql = getContext().getConf().initSql();
    statements.addAll(List.of(Objects.toString(initSql, "").split(";", 0)));
    // The reset takes the global values, which may have changed since the login.
    statements.add(TRACK_STATE_CHANGES + ", " + state.restrictions());
    if (waitsForCluster) {
      statements.add(WAIT_FOR_CLUSTER);
    }
    statements.addAll(state.reset());
    for (String sql : statements) {
      if (sql != null && !sql.isBlank()) {
        send(sql);
      }
    }
  }

  @Override
  void answered(String sql) {
    super.answered(sql);
    if (!isQuiet && hasStatus(ServerStatus.SERVER_SESSION_STATE_CHANGED)) {
      state.flagged(sql);
    }
  }

  /** A prepared statement keeps the schema of its preparation, so only parsing needs the schema. */
  @Override
  List<Completion> run(ClientMessage first, String sql, Exchange exchange) throws SQLException {
    boolean isParsed = !(first instanceof ExecutePacket || first instanceof BulkExecutePacket);
    if (!SqlText.isOfRestante(sql)) {
      if (isParsed) {
        state.parsed(sql);
      }
      return exchange.run();
    }
    String schema = getContext().getDatabase();
    boolean switches = state.needsSwitch();
    if (switches) {
      // An application that has switched auto-commit on by SQL has committed its own part.
      boolean commitsEach = hasStatus(ServerStatus.AUTOCOMMIT);
      send(state.switchToRestante() + (commitsEach ? ", autocommit = 0" : ""));
    }
    List<Completion> answers;
    try {
      if (isParsed) {
        goHome();
      }
      answers = exchange.run();
    } catch (SQLException failure) {
      try {
        switchBack(schema, switches);
      } catch (SQLException later) {
        failure.addSuppressed(later);
      }
      throw failure;
    }
    switchBack(schema, switches);
    return answers;
  }

  private void switchBack(String schema, boolean alsoVariables) throws SQLException {
    resolveDoubt();
    use(schema);
    if (alsoVariables) {
      send(SessionState.SWITCH_BACK);
    }
  }

  private void use(String schema) throws SQLException {
    if (schema != null && !schema.equals(getContext().getDatabase())) {
      execute(new ChangeDbPacket(schema), false);
      getContext().setDatabase(schema);
    }
  }

  /** Runs a statement of the driver. */
  final void send(String sql) throws SQLException {
    quietly(() -> execute(new QueryPacket(sql), false));
  }
}
