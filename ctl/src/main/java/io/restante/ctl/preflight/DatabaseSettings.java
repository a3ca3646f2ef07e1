package io.restante.ctl.preflight;

import io.restante.client.database.Sql;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Checks the version, the rights, the clock and the settings that the install guide asks for. */
final class DatabaseSettings {
  private static final long LARGEST_SKEW_MILLIS = 2_000;
  private static final long SMALLEST_PACKET = 16 << 20;

  /** As measured with the demo. */
  private static final long STATEMENTS_PER_CONNECTION = 150;

  private final Connection connection;
  private final Variables variables;
  private final Findings findings;

  DatabaseSettings(Connection connection, Variables variables, Findings findings) {
    this.connection = connection;
    this.variables = variables;
    this.findings = findings;
  }

  boolean isReadOnly() throws SQLException {
    return !value("@@read_only").matches("0|OFF");
  }

  /** Returns true if the server applies the binary log of another one. */
  boolean isReplica() throws SQLException {
    return !column(
            "SELECT 1 FROM information_schema.GLOBAL_STATUS"
                + " WHERE VARIABLE_NAME = 'SLAVES_RUNNING' AND VARIABLE_VALUE <> '0'")
        .isEmpty();
  }

  /**
   * Returns a text that differs between servers. The number has the id and the time of the start.
   */
  String identity() throws SQLException {
    return value("CONCAT(@@hostname, ':', @@port, ' ', UUID_SHORT() >> 24)");
  }

  void check(String database) throws SQLException {
    version();
    new Rights(column("SHOW GRANTS"), database)
        .check(variables.flag("RESTANTE_DB_MIGRATE", true), findings);
    clock();
    durability();
    crashRecovery();
    String packet = value("@@max_allowed_packet");
    findings.require(
        Long.parseLong(packet) >= SMALLEST_PACKET,
        "packet size",
        "max_allowed_packet is " + packet + ".",
        "Set it to 16M or more.");
    String format = value("IF(@@log_bin, @@binlog_format, 'off')");
    findings.require(
        !format.equals("STATEMENT"),
        "binary log",
        "The binary log is " + format + ".",
        "Set binlog_format to MIXED or ROW.");
    new LogFilter(new Sql(connection), findings).check(database, hasOtherGaleraServer());
    String characters = value("@@character_set_database");
    findings.recommend(
        characters.equals("utf8mb4"),
        "character set",
        "The database has " + characters + ".",
        "Create it with CHARACTER SET utf8mb4.");
    connections();
  }

  private void version() throws SQLException {
    String version = value("VERSION()");
    Optional<ServerVersion> parsed =
        ServerVersion.parse(version).filter(ServerVersion::isSupported);
    findings.require(
        parsed.isPresent(),
        "version",
        "The server is " + version + ".",
        "Restante needs MariaDB 10.11 or newer.");
    parsed
        .flatMap(ServerVersion::upgradeForBackups)
        .ifPresent(
            fixed ->
                findings.warn(
                    "backup",
                    ("With this version, mariadb-backup can fail under load. Upgrade the server and"
                            + " mariadb-backup to %s or newer.")
                        .formatted(fixed)));
  }

  /** Runs the queries by which a node refuses a database. */
  private void durability() throws SQLException {
    String remedy = valueOfNodeQuery("flush-remedy.sql");
    String loss =
        ("A crash loses confirmed writes, because the database does not flush each commit. Run"
                + " \"%s\", and set the same in MariaDB's configuration file.")
            .formatted(remedy);
    if (remedy == null) {
      findings.ok("durability", "The database flushes each commit.");
    } else if (hasOtherGaleraServer()) {
      findings.ok("durability", "Another server of the Galera cluster has each commit.");
    } else if (variables.flag("RESTANTE_DB_ACCEPT_DATA_LOSS", false)) {
      findings.warn("durability", loss);
    } else {
      findings.fail("durability", loss);
    }
  }

  private void crashRecovery() throws SQLException {
    String check = "crash recovery";
    String risk =
        "MariaDB writes its redo log past the page cache, so its recovery after a crash damages"
            + " tables much more often. Run \"SET GLOBAL innodb_log_file_buffering = ON\", and add"
            + " the line \"innodb_log_file_buffering = ON\" under [mariadbd] in its configuration file.";
    if (valueOfNodeQuery("unbuffered-log.sql").equals("0")) {
      findings.ok(check, "The redo log needs no other setting.");
    } else if (variables.flag("RESTANTE_DB_ACCEPT_UNBUFFERED_LOG", false)
        || variables.flag("RESTANTE_DB_ACCEPT_DATA_LOSS", false)) {
      findings.warn(check, risk);
    } else {
      findings.fail(
          check,
          risk + " To accept this risk instead, set RESTANTE_DB_ACCEPT_UNBUFFERED_LOG=true.");
    }
  }

  private boolean hasOtherGaleraServer() throws SQLException {
    return valueOfNodeQuery("other-galera-server.sql").equals("1");
  }

  private String valueOfNodeQuery(String name) throws SQLException {
    try (InputStream query = DatabaseSettings.class.getResourceAsStream("/db/" + name)) {
      return column(new String(query.readAllBytes(), StandardCharsets.UTF_8)).get(0);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The time of the database lies between the two readings, so a slow network is no skew. */
  private void clock() throws SQLException {
    long before = System.currentTimeMillis();
    long database = new BigDecimal(value("@@timestamp")).movePointRight(3).longValue();
    long skew = Math.max(0, Math.max(before - database, database - System.currentTimeMillis()));
    findings.require(
        skew <= LARGEST_SKEW_MILLIS,
        "clock",
        "The clocks of this machine and the database differ by " + skew + " ms.",
        "The limit is 2 s. Run NTP on both.");
  }

  private void connections() throws SQLException {
    String pool = variables.get("RESTANTE_DB_POOL_MAX", "64").strip();
    if (!pool.matches("[1-9]\\d{0,5}")) {
      findings.fail("connections", "RESTANTE_DB_POOL_MAX must be a number above 0.");
      return;
    }
    String most = value("@@max_connections");
    findings.recommend(
        Long.parseLong(most) > 2 * Long.parseLong(pool),
        "connections",
        "max_connections is %s, and this node uses up to %s.".formatted(most, pool),
        "Set it to more than twice the sum of RESTANTE_DB_POOL_MAX of all nodes.");
    long statements = Long.parseLong(value("@@max_prepared_stmt_count"));
    long needed = STATEMENTS_PER_CONNECTION * Long.parseLong(pool);
    findings.recommend(
        statements >= needed,
        "statements",
        "max_prepared_stmt_count is %d, and a full pool prepares about %d."
            .formatted(statements, needed),
        "Set it to 400 times max_connections. At the limit, statements are slower.");
  }

  private String value(String expression) throws SQLException {
    return column("SELECT " + expression).get(0);
  }

  private List<String> column(String sql) throws SQLException {
    List<String> values = new ArrayList<>();
    try (Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery(sql)) {
      while (rows.next()) {
        values.add(rows.getString(1));
      }
    }
    return values;
  }
}
