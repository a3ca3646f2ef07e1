package io.restante.test.failover;

import static io.restante.test.failover.JdbcCalls.batch;
import static io.restante.test.failover.JdbcCalls.execute;
import static org.assertj.core.api.Assertions.assertThat;

import io.restante.driver.PrimaryDriver;
import io.restante.test.durability.Clients;
import io.restante.test.harness.OnOwnServer;
import io.restante.test.harness.Program;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The guards of the driver hold on Galera with any options. Runs without WildFly. */
@OnOwnServer
@Tag("system")
class DriverOnGaleraIT {
  private static final String PASSWORD = UUID.randomUUID().toString();
  private static final int CHANGES = 60;

  private static GaleraCluster galera;
  private static GaleraServer server;

  @BeforeAll
  static void start(@TempDir Path directory) throws IOException, SQLException {
    galera = new GaleraCluster(new Page(), directory);
    galera.startSingleServer(PASSWORD);
    galera.addShop();
    server = galera.servers().get(0);
    server.startCluster();
  }

  @AfterAll
  static void stop() {
    galera.close();
  }

  /** Without bulk, because the manual lists the first batch of a transaction as a difference. */
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void sequenceOfCallsGivesTheResultsOfConnectorJ(boolean onServer) throws SQLException {
    JdbcSequence.assertEqualOnBothDrivers(
        server.port(), PASSWORD, "useBulkStmtsForInserts=false&useServerPrepStmts=" + onServer);
  }

  @ParameterizedTest
  @MethodSource(DriverResultsIT.OPTIONS)
  void eachCommitBesideSchemaChangesHasItsBatch(String options) throws SQLException {
    server.execute("CREATE OR REPLACE TABLE shop.line (id INT AUTO_INCREMENT PRIMARY KEY, n INT)");
    AtomicInteger commits = new AtomicInteger();
    int[] rows = new int[50];
    try (Connection connection =
            JdbcCalls.connect(new PrimaryDriver(), server.port(), PASSWORD, options);
        Connection snapshot = server.connect();
        Clients writer = new Clients()) {
      // The purge of MariaDB 10.11 can hang if a table changes many times in a second.
      execute(
          snapshot,
          "SET TRANSACTION ISOLATION LEVEL REPEATABLE READ",
          "START TRANSACTION WITH CONSISTENT SNAPSHOT");
      connection.setAutoCommit(false);
      writer.repeat(() -> commits.addAndGet(commits(connection, rows) ? 1 : 0));
      for (int i = 0; i < CHANGES; i++) {
        int before = commits.get();
        server.execute("ALTER TABLE shop.line COMMENT '%d'".formatted(i));
        Program.patiently().pollInterval(Duration.ofMillis(2)).until(() -> commits.get() > before);
      }
      writer.finish();
    }

    assertThat(server.value("SELECT COUNT(*) FROM shop.line"))
        .asInt()
        .isEqualTo(commits.get() * rows.length);
  }

  private static boolean commits(Connection connection, int[] rows) {
    try (PreparedStatement insert =
        connection.prepareStatement(
            "INSERT INTO line (n) VALUES (?)", Statement.NO_GENERATED_KEYS)) {
      connection.rollback();
      batch(insert, rows);
      connection.commit();
      return true;
    } catch (SQLException aborted) {
      return false;
    }
  }
}
