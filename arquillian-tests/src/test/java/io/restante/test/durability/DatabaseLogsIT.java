package io.restante.test.durability;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.restante.test.ctl.Ctl;
import io.restante.test.ctl.Preflight;
import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.OnOwnServer;
import io.restante.test.harness.OwnServer;
import io.restante.test.start.Redeployment;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A MariaDB whose binary log has only another schema, and which starts with its default for the
 * redo log. Only a restart switches the buffering off again.
 */
@OnOwnServer
class DatabaseLogsIT {
  private static final String BUFFER = "SET GLOBAL innodb_log_file_buffering = ON";
  private static final String ACCEPT = "restante.db.accept-unbuffered-log";

  @TempDir private static Path directory;
  private static OwnServer own;
  private static Ctl ctl;

  @BeforeAll
  static void start() throws SQLException {
    own =
        OwnServer.builder()
            .databaseOption("--loose-innodb-log-file-buffering=OFF")
            .databaseOption("--log-bin=binlog")
            .databaseOption("--binlog-do-db=shop")
            .build();
    own.database().start();
    own.administerDatabase(BUFFER);
    own.startMissing();
    ctl =
        new Ctl(own.database().serverEnvironment(), directory, new byte[0])
            .with("RESTANTE_KEYS_FILE", own.keyFile().toString());
  }

  @AfterAll
  static void stop() {
    own.close();
  }

  @Test
  void eachReadWaitsForAFlushAlthoughTheServerHasABinaryLog() throws SQLException {
    String marker = "SELECT COALESCE(SUM(number % 1000000), -1) FROM flush_marker WHERE id = 0";
    for (int read = 0; read < 5; read++) {
      long before = own.queryNumber(marker);

      own.admin(0).get("/domains").expect(200);

      assertThat(own.queryNumber(marker)).isNotEqualTo(before);
    }
  }

  @Test
  void preflightNamesTheFilterOfTheBinaryLog() {
    assertThat(ctl.ok("preflight --no-ports"))
        .containsPattern("WARNING +log filter.*binlog_do_db=shop");
  }

  @Test
  void preflightAsksForAVersionWhoseBackupsWork() {
    assertThat(ctl.ok("preflight --no-ports")).containsPattern("WARNING +backup.*11\\.4\\.13");
  }

  @Test
  void logThatBypassesThePageCacheStopsAStartButNoRunningNode() throws IOException, SQLException {
    assumeTrue(
        Files.readString(own.database().log()).contains("File system buffers for log disabled"),
        "MariaDB cannot bypass the page cache on this file system");
    assertThat(ctl.ok("preflight --no-ports")).containsPattern("OK +crash recovery");
    own.database().restart();

    await()
        .atMost(Duration.ofMinutes(1))
        .during(Duration.ofSeconds(2))
        .until(() -> createDomain() == 201);

    try (Redeployment ear = Redeployment.on(own)) {
      try {
        Redeployment.Attempt refused = ear.with(Map.of());
        assertThat(refused.deployed()).isFalse();
        assertThat(refused.log()).contains(BUFFER, "[mariadbd]", ACCEPT);
        assertThat(Preflight.failing(ctl)).containsPattern("FAILED +crash recovery.*" + BUFFER);

        assertThat(ctl.with("RESTANTE_DB_ACCEPT_UNBUFFERED_LOG", "true").ok("preflight --no-ports"))
            .containsPattern("WARNING +crash recovery.*" + BUFFER);
        assertThat(ear.with(Map.of(ACCEPT, "true"), DatabaseLogsIT::requireFlushChecks).deployed())
            .isTrue();
      } finally {
        own.administerDatabase(BUFFER);
      }
    }
  }

  @Test
  void modeThatTakesEmptyStringsForNullIsRefusedWithItsRemedy() throws SQLException {
    try (Connection administrator = own.openAsAdministrator(own.database());
        Statement statement = administrator.createStatement()) {
      statement.execute("SET GLOBAL sql_mode = 'EMPTY_STRING_IS_NULL'");
      try {
        assertThat(Preflight.failing(ctl)).containsPattern("FAILED.*Remove EMPTY_STRING_IS_NULL");
      } finally {
        statement.execute("SET GLOBAL sql_mode = DEFAULT");
      }
    }
    await().until(() -> createDomain() == 201);
  }

  private static void requireFlushChecks() {
    assertThat(createDomain()).isEqualTo(201);
    try {
      own.administerDatabase("SET GLOBAL innodb_flush_log_at_trx_commit = 0");
      await().until(() -> createDomain() == 503);
      own.administerDatabase("SET GLOBAL innodb_flush_log_at_trx_commit = 1");
    } catch (SQLException e) {
      throw new AssertionError(e);
    }
  }

  private static int createDomain() {
    return own.admin(0).put("/domains/" + TestDomain.unique("domain"), Map.of()).status();
  }
}
