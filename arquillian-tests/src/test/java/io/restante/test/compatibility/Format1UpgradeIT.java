package io.restante.test.compatibility;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.restante.platform.database.migration.MigrationRunner;
import io.restante.platform.format1.Format1Upgrade;
import io.restante.platform.keys.KeyRing;
import io.restante.server.EmbeddedMariaDb;
import io.restante.test.compatibility.fixture.Fixture;
import io.restante.test.harness.OnOwnServer;
import io.restante.test.harness.Together;
import io.restante.test.schema.Schema;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Blob;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.sql.DataSource;
import org.flywaydb.core.Flyway;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.mariadb.jdbc.MariaDbDataSource;

/**
 * The upgrade of the fixture of format 1, on a MariaDB without WildFly. {@code FixturesIT} tests
 * what a node answers afterwards.
 */
@OnOwnServer
class Format1UpgradeIT {
  /** Several batches for each table of the fixture that is converted and has many rows. */
  private static final int BATCH_ROWS = 16;

  /** The columns that get random values, or the time of the upgrade. */
  private static final Set<String> VARYING = Set.of("stamp", "target", "enabled_at");

  /** Hundreds of attempts would fill the log of the build. */
  private static final List<Logger> QUIET =
      List.of(Logger.getLogger("org.flywaydb"), Logger.getLogger("io.restante.format1"));

  @TempDir static Path directory;
  private static EmbeddedMariaDb database;
  private static MariaDbDataSource dataSource;
  private static KeyRing keys;

  /** The schema and the rows after an upgrade that nothing has disturbed. */
  private static String upgradedSchema;

  private static List<String> upgradedRows;

  @BeforeAll
  static void upgradeOnce() throws IOException, SQLException {
    QUIET.forEach(logger -> logger.setLevel(Level.WARNING));
    database =
        EmbeddedMariaDb.in(directory.resolve("mariadb"))
            .bufferPool("64M")
            .option("--debug-no-sync")
            .start();
    dataSource = new MariaDbDataSource(database.jdbcUrl());
    dataSource.setUser(database.user());
    dataSource.setPassword(database.password());
    keys = KeyRing.at(Fixture.keyFile(Baseline.FORMAT_1.directory()));
    Fixture.restore(Baseline.FORMAT_1.directory(), database);
    migrate();
    upgradedSchema = schema();
    upgradedRows = rows();
  }

  @AfterAll
  static void stop() {
    database.kill();
  }

  @BeforeEach
  void restore() throws IOException {
    Fixture.restore(Baseline.FORMAT_1.directory(), database);
  }

  @Test
  void schemaIsThatOfANewDatabaseExceptForTheOrderOfColumnsAndOneTable() throws IOException {
    Map<String, Set<String>> upgraded = definitions(upgradedSchema);

    assertThat(upgraded.remove("format_1_lease")).isNotNull();
    assertThat(upgraded)
        .isEqualTo(definitions(Files.readString(Path.of(System.getProperty("restante.schema")))));
  }

  /**
   * Each attempt may write once more than the one before. When an attempt has made progress that
   * lasts, the next one begins with one write again. So each statement and commit is the last once.
   */
  @Test
  void upgradeThatIsKilledAfterEachWriteEndsWithTheSameRows() throws SQLException {
    int kills = 0;
    int writes = 1;
    List<String> progress = progress();
    while (diesAfter(writes)) {
      kills++;
      if (!query("SELECT 1 FROM flyway_schema_history WHERE script LIKE 'V002%audit_record%'")
          .isEmpty()) {
        assertThat(query("SELECT version FROM flyway_schema_history WHERE NOT success"))
            .as("the failed migration for which format 1 refuses to start")
            .containsExactly("018");
      }
      List<String> before = progress;
      progress = progress();
      writes = progress.equals(before) ? writes + 1 : 1;
    }
    migrate();

    assertThat(kills).isGreaterThan(100);
    assertUpgraded();
  }

  @Test
  void nodesThatStartTogetherUpgradeOnce() throws SQLException {
    List<Callable<String>> nodes = List.of(Format1UpgradeIT::migrate, Format1UpgradeIT::migrate);

    assertThat(Together.call(nodes)).containsOnly(new MigrationRunner(dataSource).check());
    assertUpgraded();
  }

  @Test
  void missingKeyChangesNothing() throws SQLException {
    KeyRing others = KeyRing.at(directory.resolve("other-keys.json"));
    String needed = keys.olderEncryptionKeys().toString();

    assertRefused(
        () -> new MigrationRunner(dataSource).apply(others), "needs the encryption keys " + needed);
    assertThat(diesAfter(20)).isTrue();
    assertRefused(
        () -> new MigrationRunner(dataSource).apply(others), "needs the encryption keys " + needed);
  }

  @Test
  void quarantinedEnvelopeMayLackItsKey() throws SQLException {
    execute("UPDATE quarantined_envelope SET sealing_key = 7");

    migrate();

    assertThat(query("SELECT table_name FROM encryption_key_use WHERE key_id = 7"))
        .containsExactly("quarantined_envelope");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "UPDATE flyway_schema_history SET checksum = 1 WHERE version = '009'",
        "UPDATE flyway_schema_history SET success = FALSE WHERE version = '017'",
        "DELETE FROM flyway_schema_history WHERE version = '017'"
      })
  void databaseWithOtherMigrationsIsRefused(String change) throws SQLException {
    execute(change);

    assertRefused(Format1UpgradeIT::migrate, "not exactly the 17 migrations");
  }

  @Test
  void nodeThatMayNotMigrateNamesTheSetting() throws SQLException {
    assertRefused(() -> new MigrationRunner(dataSource).check(), "restante.db.migrate=true");
  }

  @Test
  void damagedWebhookIsCopied() throws SQLException {
    execute("UPDATE mailbox_wake SET callback = CONCAT(callback, 'x')");
    List<String> before = query("SELECT mailbox_id, callback, sealing_key FROM mailbox_wake");

    migrate();

    assertThat(query("SELECT mailbox_id, target, encryption_key FROM mailbox_webhook"))
        .isNotEmpty()
        .isEqualTo(before);
  }

  @Test
  void waitingCallsAndReferencesGetTheNamesOfFormat2() throws SQLException {
    execute("DELETE FROM outbox");
    execute(
        """
        INSERT INTO outbox (event_type, version, subject_type, subject_id, detail, state, created_at,
            available_at, attempts, coalesce_key)
          VALUES ('WAKE', 1, 'mailbox', 7, '{}', 'PENDING', NOW(), NOW(), 0, 'wake:7'),
            ('DEAD_LETTER', 1, 'wake', 8, '{"id":"8","kind":"wake"}', 'PENDING', NOW(), NOW(), 0, NULL)
        """);

    migrate();

    assertThat(
            query("SELECT event_type, subject_type, detail, coalesce_key FROM outbox ORDER BY id"))
        .containsExactly(
            "WEBHOOK mailbox {} webhook:7",
            "DEAD_LETTER webhook {\"id\":\"8\",\"kind\":\"webhook\"} null");
  }

  private static String migrate() throws SQLException {
    return new MigrationRunner(dataSource).apply(keys);
  }

  /** Returns false if the upgrade ended before it had written that often. */
  private static boolean diesAfter(int writes) throws SQLException {
    DataSource dying = new DyingDataSource(writes).around(dataSource);
    try (Connection connection = dying.getConnection()) {
      new Format1Upgrade(Flyway.configure().dataSource(dying), keys, BATCH_ROWS).run(connection);
      return false;
    } catch (DyingDataSource.Death death) {
      return true;
    }
  }

  private static void assertRefused(Callable<String> start, String reason) throws SQLException {
    String schema = schema();
    List<String> rows = rows();
    List<String> history = query("SELECT * FROM flyway_schema_history");

    assertThatThrownBy(start::call)
        .hasMessageContaining(reason)
        .hasMessageContaining("Nothing was changed");

    assertThat(schema()).isEqualTo(schema);
    assertThat(rows()).isEqualTo(rows);
    assertThat(query("SELECT * FROM flyway_schema_history")).isEqualTo(history);
  }

  private static void assertUpgraded() throws SQLException {
    assertThat(definitions(schema())).isEqualTo(definitions(upgradedSchema));
    assertThat(rows()).isEqualTo(upgradedRows);
  }

  /** Returns all that the upgrade has recorded about its own steps. */
  private static List<String> progress() throws SQLException {
    List<String> progress = query("SELECT version FROM flyway_schema_history");
    for (String table : query("SHOW TABLES LIKE 'format\\_1\\_%'")) {
      if (table.equals("format_1_progress") || table.equals("format_1_new_history")) {
        progress.add(table);
        progress.addAll(query("SELECT * FROM " + table));
      }
    }
    return progress;
  }

  /** Returns the columns, keys, constraints and options of each table, without their order. */
  private static Map<String, Set<String>> definitions(String schema) {
    Map<String, Set<String>> tables = new TreeMap<>();
    Matcher table =
        Pattern.compile("CREATE TABLE `(\\w+)` \\((.*?);\n", Pattern.DOTALL).matcher(schema);
    while (table.find()) {
      tables.put(
          table.group(1), new TreeSet<>(table.group(2).replace(",\n", "\n").lines().toList()));
    }
    return tables;
  }

  private static String schema() throws SQLException {
    try (Connection connection = database.connect()) {
      return new Schema(connection).text();
    }
  }

  private static List<String> rows() throws SQLException {
    List<String> rows = new ArrayList<>();
    try (Connection connection = database.connect()) {
      for (String table : new Schema(connection).tables()) {
        // The ids of this table get gaps from repeated inserts, and its times come from the clock.
        String columns = table.equals("encryption_key_use") ? "table_name, key_id" : "*";
        query("SELECT %s FROM `%s`".formatted(columns, table), VARYING).stream()
            .sorted()
            .forEach(row -> rows.add(table + " " + row));
      }
    }
    return rows;
  }

  private static List<String> query(String sql) throws SQLException {
    return query(sql, Set.of());
  }

  private static List<String> query(String sql, Set<String> without) throws SQLException {
    try (Connection connection = database.connect();
        Statement statement = connection.createStatement();
        ResultSet row = statement.executeQuery(sql)) {
      List<String> rows = new ArrayList<>();
      while (row.next()) {
        List<String> values = new ArrayList<>();
        for (int i = 1; i <= row.getMetaData().getColumnCount(); i++) {
          if (!without.contains(row.getMetaData().getColumnName(i))) {
            Object value = row.getObject(i);
            boolean binary = value instanceof byte[] || value instanceof Blob;
            values.add(binary ? HexFormat.of().formatHex(row.getBytes(i)) : String.valueOf(value));
          }
        }
        rows.add(String.join(" ", values));
      }
      return rows;
    }
  }

  private static void execute(String sql) throws SQLException {
    try (Connection connection = database.connect();
        Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }
}
