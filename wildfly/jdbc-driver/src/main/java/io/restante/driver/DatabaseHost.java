package io.restante.driver;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLNonTransientConnectionException;
import java.sql.Statement;
import java.util.List;
import java.util.Objects;
import org.mariadb.jdbc.Configuration;
import org.mariadb.jdbc.HostAddress;

/**
 * Opens connections to one host of a JDBC URL. The address may lead to another server at any time.
 */
final class DatabaseHost {

  /** MariaDB 12 returns {@code read_only} as text, and earlier versions return a number. */
  private static final String SESSION_QUERY =
      """
      SELECT ID, HOST, @@global.read_only IN ('0', 'OFF') AND NOT @@global.innodb_read_only,
        CONCAT(@@hostname, ':', @@port), %s,
        EXISTS (SELECT 1 FROM information_schema.GLOBAL_STATUS
          WHERE VARIABLE_NAME = 'SLAVES_RUNNING' AND VARIABLE_VALUE <> '0'),
        EXISTS (SELECT 1 FROM information_schema.GLOBAL_STATUS
          WHERE VARIABLE_NAME = 'WSREP_CLUSTER_SIZE' AND VARIABLE_VALUE NOT IN ('0', '1'))
      FROM information_schema.PROCESSLIST WHERE ID = CONNECTION_ID()
      """
          .formatted(DatabaseSessionId.SERVER_RUN_SQL);

  private final Configuration configuration;
  private final ConnectionWatchdog watchdog;

  /**
   * @param server the name and port that the server gives itself
   * @param run also tells servers with equal names apart: see {@link DatabaseSessionId}
   * @param isReplica whether the server applies the binary log of another one
   * @param isClustered whether it is one of several servers of a Galera cluster
   */
  record Login(
      Connection connection,
      boolean takesWrites,
      String server,
      String run,
      boolean isReplica,
      boolean isClustered) {}

  DatabaseHost(Configuration one) {
    // A socket factory of the operator stays. Its connections are not watched.
    String sockets =
        Objects.requireNonNullElse(one.socketFactory(), WatchedSockets.class.getName());
    this.configuration =
        one.toBuilder()
            .socketFactory(sockets)
            .galeraAllowedState(withDonor(one.galeraAllowedState()))
            .build();
    this.watchdog = new ConnectionWatchdog(one);
  }

  /**
   * Adds the states Donor (2) and Joined (3) to Synced (4). The writer is in these states during
   * and after a backup or the start of another server. It still takes writes, and no other host
   * may.
   */
  static String withDonor(String galeraStates) {
    boolean synced = galeraStates != null && List.of(galeraStates.split(",")).contains("4");
    return synced ? galeraStates + ",2,3" : galeraStates;
  }

  /** Returns the host and the port, as the URL has them. */
  String address() {
    HostAddress address = configuration.addresses().get(0);
    return address.host + ":" + address.port;
  }

  /** Opens a connection, and has it watched. The caller must close it. */
  Login open() throws SQLException {
    Connection connection = null;
    try {
      connection = PooledConnection.open(configuration);
      return identify(connection);
    } catch (SQLException e) {
      if (connection != null) {
        connection.close();
      }
      throw e;
    } finally {
      WatchedSockets.forget();
    }
  }

  private Login identify(Connection connection) throws SQLException {
    connection.setNetworkTimeout(Runnable::run, configuration.connectTimeout());
    try (Statement statement = connection.createStatement();
        ResultSet row = statement.executeQuery(SESSION_QUERY)) {
      if (!row.next()) {
        throw new SQLNonTransientConnectionException(
            "A proxy does not keep the connection on one session", "08000");
      }
      DatabaseSessionId session =
          new DatabaseSessionId(row.getLong(1), row.getString(2), row.getString(5));
      WatchedSockets.last().ifPresent(socket -> watchdog.watch(socket, session));
      if (connection instanceof PooledConnection pooled) {
        pooled.readSettings();
      }
      connection.setNetworkTimeout(Runnable::run, configuration.socketTimeout());
      return new Login(
          connection,
          row.getBoolean(3),
          row.getString(4),
          session.run(),
          row.getBoolean(6),
          row.getBoolean(7));
    }
  }
}
