package io.restante.test.schema;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.restante.platform.database.migration.MigrationRunner;
import io.restante.platform.keys.KeyRing;
import io.restante.server.EmbeddedMariaDb;
import io.restante.test.harness.OnOwnServer;
import io.restante.test.harness.Program;
import io.restante.test.harness.Together;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import javax.sql.DataSource;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.configuration.FluentConfiguration;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Starting nodes create the schema once, or refuse the database. These tests use their own MariaDB,
 * and no WildFly.
 */
@OnOwnServer
class MigrationsIT {

  private static final Duration LIMIT = Duration.ofMinutes(1);

  @TempDir static Path directory;
  private static EmbeddedMariaDb database;
  private static DataSource dataSource;
  private static String newest;
  private static String schema;

  @BeforeAll
  static void migrateAnEmptyDatabase() throws SQLException {
    database =
        EmbeddedMariaDb.in(directory.resolve("mariadb"))
            .bufferPool("64M")
            // These tests need no durability.
            .option("--debug-no-sync")
            .statement("GRANT ALL ON shop.* TO restante@127.0.0.1")
            .start();
    dataSource =
        MigratingProcess.dataSource(database.jdbcUrl(), database.user(), database.password());
    newest = apply();
    schema = schema();
  }

  @AfterAll
  static void stop() {
    database.stop();
  }

  @BeforeEach
  void empty() throws SQLException {
    execute("DROP DATABASE restante");
    try (Connection connection =
            MigratingProcess.dataSource(
                    database.jdbcUrl().replace("/restante", "/"),
                    database.user(),
                    database.password())
                .getConnection();
        Statement statement = connection.createStatement()) {
      statement.execute("CREATE DATABASE restante CHARACTER SET utf8mb4");
    }
  }

  /**
   * Simulates a node that died after the last statement of every migration, before it recorded the
   * success. This is the worst case, because each statement finds its own result.
   */
  @Test
  void interruptedMigrationsRunAgain() throws SQLException {
    apply();
    execute("UPDATE flyway_schema_history SET success = 0");
    assertThatThrownBy(() -> new MigrationRunner(dataSource).check()).hasMessageContaining("001");

    assertThat(apply()).isEqualTo(newest);

    assertSchemaIsComplete();
  }

  @Test
  void concurrentNodesMigrateOnce() throws Exception {
    List<String> versions = Together.call(4, i -> apply());

    assertThat(versions).containsOnly(newest);
    assertSchemaIsComplete();
  }

  @Test
  void concurrentNodesRepeatAnInterruptedMigrationOnce() throws Exception {
    apply();
    execute("UPDATE flyway_schema_history SET success = 0 WHERE version = '" + newest + "'");

    List<String> versions = Together.call(4, i -> apply());

    assertThat(versions).containsOnly(newest);
    assertSchemaIsComplete();
  }

  @Test
  void nextNodeCompletesTheMigrationOfAKilledNode() throws Exception {
    apply();
    execute("UPDATE flyway_schema_history SET success = 0");
    try (Connection other = dataSource.getConnection();
        Statement statement = other.createStatement()) {
      other.setAutoCommit(false);
      statement.executeQuery("SELECT id FROM domain FOR UPDATE").close();
      Program node = MigratingProcess.start(database, keyFile());
      awaitStatement("%INSERT IGNORE INTO domain%", node);
      node.close();
      assertThat(node.awaitEnd()).as("exit code of a killed process").isEqualTo(137);
    }

    assertThat(apply()).isEqualTo(newest);
    assertSchemaIsComplete();
  }

  @Test
  void databaseWithTablesButNoMigrationHistoryIsRefused() throws SQLException {
    apply();
    execute("DROP TABLE flyway_schema_history");

    assertThatThrownBy(() -> new MigrationRunner(dataSource).apply(KeyRing.at(keyFile())))
        .hasMessageContaining("non-empty schema");
  }

  @Test
  void schemaOfAnotherBuildIsRefused() throws SQLException {
    apply();
    execute("UPDATE flyway_schema_history SET checksum = 1 WHERE version = '002'");

    assertThatThrownBy(() -> new MigrationRunner(dataSource).apply(KeyRing.at(keyFile())))
        .hasMessageContaining("The migration 002 of this database differs")
        .hasMessageContaining("Deploy the build that created the database");
    assertThatThrownBy(() -> new MigrationRunner(dataSource).check())
        .hasMessageContaining("Deploy the build that created the database");
  }

  @Test
  void interruptedMigrationOfANewerVersionIsRefused() throws SQLException {
    apply();
    execute(
        "INSERT INTO flyway_schema_history (installed_rank, version, description, type, script,"
            + " checksum, installed_by, execution_time, success)"
            + " VALUES (100, '900', 'newer', 'SQL', 'V900__newer_thing.sql', 0, 'test', 1, 0)");

    assertThatThrownBy(() -> new MigrationRunner(dataSource).apply(KeyRing.at(keyFile())))
        .hasMessageContaining("Migration 900 of a newer version of Restante did not complete");
    assertThatThrownBy(() -> new MigrationRunner(dataSource).check()).hasMessageContaining("900");
  }

  private static void assertSchemaIsComplete() throws SQLException {
    assertThat(schema()).isEqualTo(schema);
    assertThat(new MigrationRunner(dataSource).check()).isEqualTo(newest);
    assertThat(query("SELECT COUNT(*) FROM flyway_schema_history WHERE type = 'SQL'"))
        .isEqualTo(Integer.toString(Integer.parseInt(newest)));
    assertThat(query("SELECT COUNT(*) FROM domain")).isEqualTo("1");
  }

  private static void awaitStatement(String pattern, Program node) {
    await()
        .atMost(LIMIT)
        .failFast("node ended", () -> !node.isAlive())
        .until(
            () ->
                !query(
                        "SELECT COUNT(*) FROM information_schema.processlist"
                            + " WHERE id <> CONNECTION_ID() AND info LIKE '"
                            + pattern
                            + "'")
                    .equals("0"));
  }

  private static String apply() {
    try {
      return new MigrationRunner(dataSource).apply(KeyRing.at(keyFile()));
    } catch (SQLException e) {
      throw new IllegalStateException(e);
    }
  }

  private static Path keyFile() {
    return directory.resolve("keys.json");
  }

  private static String schema() throws SQLException {
    try (Connection connection = dataSource.getConnection()) {
      return new Schema(connection).text();
    }
  }

  private static String query(String sql) throws SQLException {
    try (Connection connection = dataSource.getConnection();
        Statement statement = connection.createStatement();
        ResultSet row = statement.executeQuery(sql)) {
      row.next();
      return row.getString(1);
    }
  }

  private static void execute(String sql) throws SQLException {
    try (Connection connection = dataSource.getConnection();
        Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }

  @Test
  void historyThatTheFlywayOfAnApplicationHasRepairedIsNamedAndRestored() throws Exception {
    apply();
    Flyway ofApplication = flywayOfAnApplication().load();
    assertThatThrownBy(ofApplication::migrate).hasMessageContaining("repair");
    ofApplication.repair();

    assertThatThrownBy(MigrationsIT::apply)
        .hasMessageContaining("The Flyway of an application")
        .hasMessageContaining("restante.db.repair-history");
    new MigrationRunner(dataSource).repairHistory();

    assertThat(new MigrationRunner(dataSource).check()).isEqualTo(newest);
    assertSchemaIsComplete();
  }

  @Test
  void flywayWithTheSettingOfTheGuideLeavesTheHistoryAlone() throws Exception {
    apply();
    Flyway ofApplication = flywayOfAnApplication().defaultSchema("shop").load();

    assertThat(ofApplication.migrate().migrationsExecuted).isOne();
    ofApplication.repair();

    assertThat(apply()).isEqualTo(newest);
    assertSchemaIsComplete();
  }

  private static FluentConfiguration flywayOfAnApplication() throws IOException {
    Path scripts = Files.createDirectories(directory.resolve("shop"));
    Files.writeString(scripts.resolve("V1__create_booking.sql"), "CREATE TABLE booking (id INT);");
    return Flyway.configure().dataSource(dataSource).locations("filesystem:" + scripts);
  }
}
