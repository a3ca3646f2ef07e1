package io.restante.test.schema;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.restante.client.database.Sql;
import io.restante.platform.database.migration.MigrationRunner;
import io.restante.platform.database.migration.OlderNodesException;
import io.restante.test.compatibility.Baseline;
import io.restante.test.compatibility.fixture.Fixture;
import io.restante.test.harness.OnOwnServer;
import io.restante.test.harness.OwnServer;
import io.restante.test.harness.Together;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The SQL of {@code restantectl schema} has the result of a node's migration. No WildFly runs. */
@OnOwnServer
@Tag("system")
class PrintedSchemaIT {
  private static final Baseline AT_MIGRATION_34 = new Baseline("bc8a6412");
  private static final String HISTORY =
      "SELECT CONCAT_WS(' ', installed_rank, version, description, type, script, checksum, success)"
          + " FROM flyway_schema_history ORDER BY installed_rank";

  @TempDir static Path directory;
  private static OwnServer own;
  private static Dba dba;
  private static String newest;
  private static List<Object> migrated;

  @BeforeAll
  static void migrateAsANode() throws SQLException {
    own = OwnServer.builder().build();
    own.database().start();
    dba = user("dba", Dba.RIGHTS);
    user("node", "SELECT, INSERT, UPDATE, DELETE");
    newest = migrationsOf("administrator").apply(null);
    migrated = state();
  }

  @AfterAll
  static void stop() {
    own.close();
  }

  @BeforeEach
  void empty() throws IOException {
    own.database().restoreFrom(Files.createTempFile(directory, "empty", ".sql"));
  }

  @Test
  void installationEqualsThatOfANodeWhateverTheSessionHas() throws SQLException {
    dba.applies(
        "schema",
        "--default-character-set=latin1",
        "--init-command=SET sql_mode = ORACLE, autocommit = 0, default_storage_engine = MyISAM");

    assertIsMigrated();
  }

  @ParameterizedTest
  @CsvSource({
    "4842a87, 15",
    "448516b9, 24",
    "915ec8f3, 0",
    "bc8a6412, 034",
    "e6e9647f, 40",
    "92a6bbc2, 44"
  })
  void upgradeEqualsThatOfANode(String release, String from) throws Exception {
    restore(new Baseline(release));

    dba.applies("schema --from " + from);

    assertIsMigrated();
  }

  @Test
  void upgradeOfThePreviousReleaseEqualsThatOfANode() throws Exception {
    restore(Baseline.PREVIOUS);

    dba.applies("schema --from 057");

    assertIsMigrated();
  }

  @ParameterizedTest
  @ValueSource(strings = {"4842a87", "448516b9", "e6e9647f", "92a6bbc2"})
  void nothingChangesBesideANodeBeforeRelease8(String release) throws Exception {
    restore(new Baseline(release));
    own.administerDatabase("UPDATE node SET seen_at = UTC_TIMESTAMP(3) + INTERVAL 5 MINUTE");
    List<Object> before = state();
    String refusal = "older than release 8, and still run: node1.";

    assertThat(dba.failsWith("schema")).contains(refusal);
    assertThatThrownBy(() -> migrationsOf("administrator").apply(null))
        .isInstanceOf(OlderNodesException.class)
        .hasMessageContaining(refusal);

    assertThat(state()).isEqualTo(before);
  }

  @Test
  void nodeThatHasReportedItsStopDelaysNothing() throws Exception {
    restore(AT_MIGRATION_34);
    own.administerDatabase("UPDATE node SET seen_at = UTC_TIMESTAMP(3), status = 'STOPPED'");

    dba.applies("schema");

    assertIsMigrated();
  }

  @ParameterizedTest
  @CsvSource({"bc8a6412, 044", "92a6bbc2, 057"})
  void olderNodeThatStartsAfterTheCheckStopsTheMigration(String release, String after)
      throws Exception {
    restore(new Baseline(release));
    own.administerDatabase(
        """
        CREATE TRIGGER late_node AFTER INSERT ON flyway_schema_history FOR EACH ROW
        IF NEW.version = '%s' THEN UPDATE node SET seen_at = UTC_TIMESTAMP(3); END IF
        """
            .formatted(after));

    assertThatThrownBy(() -> migrationsOf("administrator").apply(null))
        .isInstanceOf(OlderNodesException.class);

    assertThat(column("SELECT name FROM node")).containsExactly("node1");
    assertThat(column("SHOW TABLES")).contains("feature");
    own.administerDatabase("UPDATE node SET status = 'STOPPED'");
    assertThat(migrationsOf("administrator").apply(null)).isEqualTo(newest);
    assertThat(column("SELECT version FROM admitted_build")).isEmpty();
  }

  @Test
  void concurrentAndRepeatedRunsMigrateOnce() throws Exception {
    assertThat(Together.call(2, i -> dba.applies("schema")))
        .filteredOn(output -> output.contains("applied 0."))
        .hasSize(1);
    assertThat(dba.applies("schema --from " + newest)).contains("applied 0.");

    assertIsMigrated();
  }

  @Test
  void killedRunIsCompletedByTheNext() throws Exception {
    String waiting =
        "SELECT COALESCE(MAX(id), 0) FROM information_schema.processlist"
            + " WHERE user = 'dba' AND state = 'Waiting for table metadata lock'";
    restore(AT_MIGRATION_34);
    try (Connection node = own.openDatabase()) {
      node.setAutoCommit(false);
      new Sql(node).number("SELECT COUNT(*) FROM queue_redrive");
      var run = CompletableFuture.supplyAsync(() -> dba.failsWith("schema --from 34"));
      long session =
          await().atMost(Duration.ofMinutes(1)).until(() -> own.queryNumber(waiting), id -> id > 0);
      own.administerDatabase("KILL " + session);
      assertThat(run).succeedsWithin(Duration.ofMinutes(1));
    }
    assertThat(column(HISTORY)).hasSize(34);

    dba.applies("schema --from 34");

    assertIsMigrated();
  }

  @Test
  void migrationThatFailedOnANodeRunsAgain() throws Exception {
    restore(AT_MIGRATION_34);
    own.administerDatabase("UPDATE flyway_schema_history SET success = 0 WHERE version = '034'");
    assertThatThrownBy(migrationsOf("node")::check).hasMessageContaining("schema --from 033");

    dba.applies("schema --from 033");

    assertIsMigrated();
  }

  @Test
  void migrationRunsAgainAfterADeadlock() throws Exception {
    restore(AT_MIGRATION_34);
    own.administerDatabase(
        """
        CREATE TRIGGER one_deadlock BEFORE INSERT ON flyway_schema_history FOR EACH ROW
        IF @restante_deadlocks = 0 THEN SIGNAL SQLSTATE '40001' SET MYSQL_ERRNO = 1213; END IF
        """);

    dba.applies("schema --from 34");

    assertIsMigrated();
  }

  @Test
  void clientThatIgnoresErrorsRecordsNoFailedMigration() throws SQLException {
    Dba withoutAlter = user("junior", "SELECT, INSERT, DELETE, CREATE");

    assertThat(withoutAlter.applies("schema", "--force"))
        .contains("Migration 016 has failed: ALTER command denied");

    assertThat(column(HISTORY)).hasSize(15);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "bc8a6412 | DO 0 | 36 | restantectl schema --from 34",
        "bc8a6412 | DELETE FROM flyway_schema_history WHERE version = 20 | 0 | another program",
        "bc8a6412 | UPDATE flyway_schema_history SET checksum = 1 | 34 | another program",
        "bc8a6412 | UPDATE flyway_schema_history SET script = 'V1__a.sql' | 0 | another program",
        "453e5d3 | DO 0 | 17 | format 1"
      })
  void wrongDatabaseIsNotChanged(String release, String change, int from, String error)
      throws Exception {
    restore(new Baseline(release));
    own.administerDatabase(change);
    List<Object> before = state();

    assertThat(dba.failsWith("schema --from " + from)).contains(error);

    assertThat(state()).isEqualTo(before);
  }

  @Test
  void databaseWithoutAHistoryMustBeEmptyAndGetAllMigrations() throws SQLException {
    assertThat(dba.failsWith("schema --from 34")).contains("without --from");
    own.administerDatabase("CREATE TABLE booking (id INT)");

    assertThat(dba.failsWith("schema")).contains("no flyway_schema_history");

    assertThat(column("SHOW TABLES")).containsExactly("booking");
    MigrationRunner node = migrationsOf("node");
    assertThatThrownBy(node::check).hasMessageContaining("\"restantectl schema\"");
    assertThatThrownBy(() -> node.apply(null)).hasMessageContaining("\"restantectl schema\"");
  }

  /** With a failed migration in the history, no node of the earlier release could start. */
  @Test
  void nodeWithoutRightsNamesTheCommandAndLeavesTheHistoryAlone() throws Exception {
    restore(AT_MIGRATION_34);
    List<Object> before = state();
    MigrationRunner node = migrationsOf("node");

    assertThatThrownBy(() -> node.apply(null))
        .hasMessageContainingAll("ALTER command denied", "\"restantectl schema --from 034\"");
    assertThatThrownBy(node::check).hasMessageContaining("\"restantectl schema --from 034\"");

    assertThat(state()).isEqualTo(before);
  }

  private static void assertIsMigrated() throws SQLException {
    assertThat(state()).isEqualTo(migrated);
    assertThat(migrationsOf("node").check()).isEqualTo(newest);
    assertThat(migrationsOf("node").apply(null)).isEqualTo(newest);
  }

  private static List<Object> state() throws SQLException {
    try (Connection connection = own.openDatabase()) {
      return List.of(
          new Schema(connection).text(),
          new Sql(connection).list("SHOW CREATE TABLE flyway_schema_history", r -> r.getString(2)),
          column(HISTORY));
    }
  }

  private static List<String> column(String query) throws SQLException {
    try (Connection connection = own.openDatabase()) {
      return new Sql(connection).list(query, row -> row.getString(1));
    }
  }

  private static void restore(Baseline release) throws IOException {
    Fixture.restore(release.directory(), own.database());
  }

  private static Dba user(String name, String rights) throws SQLException {
    own.administerDatabase(
        "GRANT %s ON restante.* TO %s@127.0.0.1 IDENTIFIED BY '%s'"
            .formatted(rights, name, own.databasePassword()));
    return new Dba(own.database().port(), name, own.databasePassword(), directory);
  }

  private static MigrationRunner migrationsOf(String user) throws SQLException {
    return new MigrationRunner(
        MigratingProcess.dataSource(own.database().jdbcUrl(), user, own.databasePassword()));
  }
}
