package io.restante.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the embedded database. The module arquillian-tests kills and restarts it under load. */
@Tag("slow")
class EmbeddedMariaDbIT {

  @TempDir private static Path directory;
  private static EmbeddedMariaDb database;

  @BeforeAll
  static void start() {
    database = in("db").option("--innodb-snapshot-isolation=ON").start();
  }

  @AfterAll
  static void kill() {
    database.kill();
  }

  @Test
  void optionsReachTheServerAndTimesAreUtc() throws SQLException {
    assertThat(query(database, "SELECT @@innodb_snapshot_isolation")).isEqualTo("1");
    assertThat(query(database, "SELECT @@innodb_flush_log_at_trx_commit")).isEqualTo("1");
    assertThat(query(database, "SELECT TIMEDIFF(NOW(), UTC_TIMESTAMP())")).isEqualTo("00:00:00");
  }

  @Test
  void redoLogIsWrittenThroughThePageCache() throws SQLException {
    assertThat(query(database, "SELECT @@innodb_log_file_buffering")).isEqualTo("1");
  }

  @Test
  void secretsAreReadableByTheirOwnerOnly() throws Exception {
    assertThat(database.password()).hasSizeGreaterThan(40);
    for (String file : List.of("password", "init.sql")) {
      assertThat(Files.getPosixFilePermissions(directory.resolve("db").resolve(file)))
          .isEqualTo(PosixFilePermissions.fromString("rw-------"));
    }
  }

  @Test
  void restoredDatabaseHasOnlyTheTablesOfTheDump() throws SQLException {
    Path dump = directory.resolve("dump.sql");
    execute(database, "CREATE TABLE letter (id INT PRIMARY KEY, body BLOB)");
    execute(database, "INSERT INTO letter VALUES (1, X'00FF27'), (2, NULL)");

    database.dumpTo(dump);
    execute(database, "DELETE FROM letter");
    execute(database, "CREATE TABLE later (id INT PRIMARY KEY)");
    database.restoreFrom(dump);

    assertThat(query(database, "SELECT GROUP_CONCAT(COALESCE(HEX(body), '')) FROM letter"))
        .isEqualTo("00FF27,");
    assertThat(query(database, "SHOW TABLES")).isEqualTo("letter");
  }

  @Test
  void serverOfAKilledLauncherIsStoppedAndItsDataIsKeptUntilDeleted() throws SQLException {
    EmbeddedMariaDb abandoned = in("db2").start();
    execute(abandoned, "CREATE TABLE letter (id INT PRIMARY KEY)");

    try (EmbeddedMariaDb next = in("db2").start()) {
      assertThat(abandoned.isRunning()).isFalse();
      assertThat(query(next, "SELECT COUNT(*) FROM letter")).isEqualTo("0");

      next.delete();
      assertThat(next.isRunning()).isFalse();
      assertThat(directory.resolve("db2")).doesNotExist();
    }
    assertThat(database.isRunning()).as("database of another directory").isTrue();
  }

  private static EmbeddedMariaDb.Builder in(String name) {
    return EmbeddedMariaDb.in(directory.resolve(name)).bufferPool("32M");
  }

  static void execute(EmbeddedMariaDb database, String sql) throws SQLException {
    try (Connection connection = database.connect();
        Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }

  static String query(EmbeddedMariaDb database, String sql) throws SQLException {
    try (Connection connection = database.connect();
        Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery(sql)) {
      assertThat(rows.next()).isTrue();
      return rows.getString(1);
    }
  }
}
