package io.restante.test.start;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.restante.test.harness.OnOwnServer;
import io.restante.test.harness.OwnServer;
import io.restante.test.harness.Reply;
import io.restante.test.harness.RestClient;
import io.restante.test.harness.ServerLog;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Nodes that start while the database is stopped or refuses their password. */
@OnOwnServer
@Tag("system")
class StartWithoutDatabaseIT {
  /** The test waits for this long. But a deployment beside the other servers can take 40 s. */
  private static final Duration DEPLOYMENT_LIMIT = Duration.ofSeconds(75);

  private static OwnServer own;

  @BeforeAll
  static void start() {
    own =
        OwnServer.builder()
            .property(
                "jboss.as.management.blocking.timeout", Long.toString(DEPLOYMENT_LIMIT.toSeconds()))
            .start();
  }

  @AfterAll
  static void stop() {
    own.close();
  }

  @BeforeEach
  void stopNode() {
    own.node(0).stop();
  }

  /** The node waits longer than WildFly allows a deployment to take. */
  @Test
  void nodeWaitsForTheDatabaseAndThenStartsByItself() throws SQLException {
    own.database().stop();
    ServerLog log = ServerLog.fromNow(own);

    own.node(0).start().awaitReady(URI.create(own.rootUri(0) + "health/live"));

    Reply ready = RestClient.at(URI.create(own.rootUri(0) + "health")).get("/ready");
    assertThat(ready.status()).isEqualTo(503);
    assertThat(ready.text("status")).isEqualTo("DOWN");
    Reply refused = own.admin(0).get("/whoami");
    assertThat(refused.code()).isEqualTo("UNAVAILABLE");
    assertThat(refused.header("Retry-After")).contains("2");
    Awaitility.await()
        .atMost(Duration.ofMinutes(3))
        .until(() -> log.age().compareTo(DEPLOYMENT_LIMIT) > 0 && waiting(log) >= 2);

    own.database().start();
    own.node(0).awaitReady();

    assertThat(own.admin(0).get("/whoami").expect(200).text("version")).matches("\\d+\\.\\d+.*");
    assertThat(log.lines())
        .anyMatch(line -> line.matches(".* Restante \\S+ started on node1 in \\d+ s."));
    assertThat(waiting(log)).isLessThanOrEqualTo(log.age().toSeconds() / 10);
    assertThat(log.lines()).noneMatch(line -> line.startsWith("\tat "));

    own.node(0).stop();
    assertThat(reportedStatus()).isEqualTo("STOPPED");
  }

  @Test
  void wrongPasswordStopsTheDeploymentWithAClearError() throws SQLException, IOException {
    setPassword("another");
    try {
      own.node(0).start();
      assertThatThrownBy(() -> own.node(0).awaitReady()).hasMessageContaining("did not deploy");
    } finally {
      setPassword(own.database().password());
    }

    String reason =
        "The database " + own.database().jdbcUrl() + " refuses the user restante: Access denied";
    Path failed = own.node(0).dataDirectory().resolveSibling("deployments/restante.ear.failed");
    assertThat(Files.readString(failed)).contains(reason).doesNotContain("another");
    assertThat(Files.readString(own.node(0).serverLog()))
        .contains("The node does not start. " + reason);
  }

  private static String reportedStatus() throws SQLException {
    try (Connection database = own.openDatabase();
        Statement statement = database.createStatement();
        ResultSet row = statement.executeQuery("SELECT status FROM node")) {
      assertThat(row.next()).isTrue();
      return row.getString(1);
    }
  }

  private static long waiting(ServerLog log) {
    return log.lines().stream().filter(line -> line.contains("The node waits to start.")).count();
  }

  private static void setPassword(String password) throws SQLException {
    own.administerDatabase("ALTER USER restante@127.0.0.1 IDENTIFIED BY '%s'".formatted(password));
  }
}
