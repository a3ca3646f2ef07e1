package io.restante.platform.database;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Checks that a commit survives a crash of the database once the database has confirmed it. */
public final class FlushCheck {
  /**
   * With a binary log, the recovery of InnoDB rolls back each commit that this log lacks. The limit
   * overrides {@code sql_select_limit}.
   */
  private static final String SETTINGS =
      "SELECT @@global.innodb_flush_log_at_trx_commit IN (1, 3),"
          + " NOT @@global.log_bin OR @@global.sync_binlog = 1 LIMIT 1";

  private static final String FLUSHES_LAST =
      "SELECT @@global.innodb_flush_log_at_trx_commit IN (1, 3) AND NOT @@global.log_bin LIMIT 1";

  /** Unlike {@code wsrep_cluster_size}, this leaves out an arbitrator, which has no data. */
  private static final String GALERA_SERVERS = "SHOW GLOBAL STATUS LIKE 'wsrep_incoming_addresses'";

  private FlushCheck() {}

  /** Returns the statement that makes commits durable, or nothing if they are. */
  public static Optional<String> remedy(Connection connection) throws SQLException {
    List<String> missing = new ArrayList<>();
    try (Statement statement = connection.createStatement()) {
      try (ResultSet row = statement.executeQuery(SETTINGS)) {
        row.next();
        if (!row.getBoolean(1)) {
          missing.add("GLOBAL innodb_flush_log_at_trx_commit = 1");
        }
        if (!row.getBoolean(2)) {
          missing.add("GLOBAL sync_binlog = 1");
        }
      }
      return missing.isEmpty() || hasOtherGaleraServer(statement)
          ? Optional.empty()
          : Optional.of("SET " + String.join(", ", missing));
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
    try (ResultSet row = statement.executeQuery(GALERA_SERVERS)) {
      String addresses = row.next() ? row.getString(2) : null;
      return addresses != null
          && Stream.of(addresses.split(",")).filter(address -> !address.isBlank()).count() > 1;
    }
  }
}
