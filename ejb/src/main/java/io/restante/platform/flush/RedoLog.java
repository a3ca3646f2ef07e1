package io.restante.platform.flush;

import io.restante.platform.database.FlushCheck;
import io.restante.platform.database.FlushCheck.Server;
import io.restante.platform.database.pool.ConnectionPools;
import io.restante.platform.time.Deadline;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;

/**
 * Flushes InnoDB's log. It commits a change of row 0 of {@code flush_marker}, and locks only this
 * row. If the database refuses the change, it waits until InnoDB flushes by itself.
 *
 * <p>A server needs no flush once a write has shown that another log stores the commits first.
 */
final class RedoLog {
  /** The bits 24 to 55 of {@code UUID_SHORT()} are the second in which the server has started. */
  private static final String SERVER =
      "(%s >> 24) & 4294967295, CAST(UNIX_TIMESTAMP(SYSDATE(3)) * 1000 AS SIGNED INTEGER)";

  /** Does not wait for the lock of a backup, which may last for minutes. */
  private static final String WRITE =
      "SET STATEMENT lock_wait_timeout = 0 FOR INSERT INTO flush_marker (id, number)"
          + " VALUES (0, UUID_SHORT()) ON DUPLICATE KEY UPDATE number = VALUES(number) RETURNING "
          + SERVER.formatted("number");

  private static final String READ = "SELECT " + SERVER.formatted("UUID_SHORT()") + " LIMIT 1";
  private static final String PROGRESS = "SHOW GLOBAL STATUS LIKE 'Innodb_lsn_%'";

  private static final Duration SETTINGS_INTERVAL = Duration.ofSeconds(1);

  /** InnoDB flushes its log once a second. */
  private static final Duration WATCH_TIMEOUT = Duration.ofSeconds(3);

  private static final Duration WATCH_INTERVAL = Duration.ofMillis(20);

  private final ServerUptime uptime = new ServerUptime();

  private volatile Settings settings = new Settings(null, Deadline.in(Duration.ZERO));

  private volatile Probe probe = new Probe(null, false);

  /** A refused write can make the pool replace its connections, so it is not tried needlessly. */
  private volatile boolean wasRefused;

  private record Settings(Server server, Deadline expiry) {}

  /** Whether the log of a server has stored a commit of Restante before it was visible. */
  private record Probe(Server server, boolean isLogged) {}

  /** The end of the log, and how far it is on disk. */
  private record Progress(long current, long flushed) {}

  /** Returns true if the database was found to need no flush within the last second. */
  boolean needsNoFlush() {
    Settings known = settings;
    return !known.expiry().isOver() && !showsUnflushed(known.server());
  }

  /**
   * Returns when all commits that are visible now are on disk.
   *
   * @return a value of {@code System.nanoTime()} since which the server has run without a restart
   */
  long flush() throws SQLException {
    SQLException refusal;
    try (Connection connection = ConnectionPools.connection()) {
      Server server = server(connection);
      if (!showsUnflushed(server)) {
        return runsSince(connection, READ);
      }
      if (wasRefused && isFlushedWithin(connection, Duration.ZERO)) {
        return runsSince(connection, READ);
      }
      try {
        if (server.log().isPresent() && !server.equals(probe.server())) {
          probe(connection);
        }
        long runsSince = runsSince(connection, WRITE);
        wasRefused = false;
        return runsSince;
      } catch (SQLException failure) {
        refusal = failure;
      }
    }
    return watch(refusal);
  }

  /** Takes another connection, because the pool may have closed the one that was refused. */
  private long watch(SQLException refusal) throws SQLException {
    try (Connection connection = ConnectionPools.connection()) {
      if (!isFlushedWithin(connection, WATCH_TIMEOUT)) {
        throw refusal;
      }
      wasRefused = true;
      return runsSince(connection, READ);
    }
  }

  private Server server(Connection connection) throws SQLException {
    if (settings.expiry().isOver()) {
      Deadline expiry = Deadline.in(SETTINGS_INTERVAL);
      settings = new Settings(FlushCheck.server(connection), expiry);
    }
    return settings.server();
  }

  /** If InnoDB does not flush its commits, no further commit would help. */
  private boolean showsUnflushed(Server server) {
    return server.flushes() && !probe.equals(new Probe(server, true));
  }

  /** Reads the settings again, because they may be those of the server before a failover. */
  private void probe(Connection connection) throws SQLException {
    Server server = FlushCheck.server(connection);
    probe =
        new Probe(
            server, server.log().isPresent() && server.log().get().storesCommitsFirst(connection));
  }

  private long runsSince(Connection connection, String sql) throws SQLException {
    try (PreparedStatement statement =
            connection.prepareStatement(sql, Statement.NO_GENERATED_KEYS);
        ResultSet row = statement.executeQuery()) {
      row.next();
      return uptime.runsSince(row.getLong(1), row.getLong(2), System.nanoTime());
    }
  }

  private static boolean isFlushedWithin(Connection connection, Duration time) throws SQLException {
    Deadline end = Deadline.in(time);
    Progress first = progress(connection);
    long flushed = first.flushed();
    while (flushed < first.current() && !end.isOver()) {
      LockSupport.parkNanos(WATCH_INTERVAL.toNanos());
      flushed = progress(connection).flushed();
    }
    return flushed >= first.current();
  }

  private static Progress progress(Connection connection) throws SQLException {
    long current = Long.MAX_VALUE;
    long flushed = 0;
    try (Statement statement = connection.createStatement();
        ResultSet row = statement.executeQuery(PROGRESS)) {
      while (row.next()) {
        if (row.getString(1).equalsIgnoreCase("Innodb_lsn_current")) {
          current = row.getLong(2);
        } else if (row.getString(1).equalsIgnoreCase("Innodb_lsn_flushed")) {
          flushed = row.getLong(2);
        }
      }
    }
    return new Progress(current, flushed);
  }
}
