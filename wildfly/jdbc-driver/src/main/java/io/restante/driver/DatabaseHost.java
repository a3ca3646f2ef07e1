package io.restante.driver;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLNonTransientConnectionException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.mariadb.jdbc.Configuration;
import org.mariadb.jdbc.HostAddress;

/**
 * Opens connections to one host of a JDBC URL, and remembers its last failure. The address may lead
 * to another server at any time.
 */
final class DatabaseHost {

  /** A host that does not answer would otherwise delay each new connection. */
  private static final Duration FAILURE_BACKOFF = Duration.ofMinutes(1);

  /** MariaDB 12 returns {@code read_only} as text, and earlier versions return a number. */
  private static final String SESSION_QUERY =
      """
      SELECT ID, HOST, @@global.read_only IN ('0', 'OFF') AND NOT @@global.innodb_read_only,
        CONCAT(@@hostname, ':', @@port), %s
      FROM information_schema.PROCESSLIST WHERE ID = CONNECTION_ID()
      """
          .formatted(DatabaseSessionId.SERVER_RUN_SQL);

  private final Configuration configuration;
  private final ConnectionWatchdog watchdog;
  private volatile long failedAt = System.nanoTime() - FAILURE_BACKOFF.toNanos();

  /**
   * @param server the name and port that the server gives itself
   */
  record Login(Connection connection, boolean takesWrites, String server) {}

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

  boolean hasJustFailed() {
    return System.nanoTime() - failedAt < FAILURE_BACKOFF.toNanos();
  }

  /** Opens a connection, and has it watched. The caller must close it. */
  Login open() throws SQLException {
    Connection connection = null;
    try {
      connection = PooledConnection.open(configuration);
      return identify(connection);
    } catch (SQLException e) {
      failedAt = System.nanoTime();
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
      return new Login(connection, row.getBoolean(3), row.getString(4));
    }
  }
}
