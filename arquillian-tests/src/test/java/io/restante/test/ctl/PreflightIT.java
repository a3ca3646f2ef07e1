package io.restante.test.ctl;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.restante.server.Ports;
import io.restante.test.harness.FaultServer;
import io.restante.test.harness.OnFaultServer;
import io.restante.test.harness.OwnServer;
import io.restante.test.harness.RestClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The command preflight against a real MariaDB, and the key file that a server has written. */
@OnFaultServer
class PreflightIT {
  private final OwnServer own = FaultServer.running();
  @TempDir Path directory;
  private Ctl ctl;

  @BeforeEach
  void useTheEnvironmentOfTheServer() {
    ctl =
        new Ctl(own.database().serverEnvironment(), directory, new byte[0])
            .with("RESTANTE_KEYS_FILE", own.keyFile().toString());
  }

  @Test
  void environmentFileOfAWorkingNodePasses() throws IOException {
    Files.write(
        directory.resolve("environment"),
        ctl.environment().entrySet().stream()
            .map(v -> v.getKey() + "='" + v.getValue() + "'")
            .toList());

    JsonNode checks = Ctl.in(directory).json("preflight --environment environment --no-ports");

    assertThat(checks.findValuesAsText("check"))
        .contains(
            "database", "version", "rights", "clock", "durability", "connections", "key file");
    assertThat(checks.findValuesAsText("result")).doesNotContain("FAILED");
  }

  @Test
  void wrongPasswordUnknownDatabaseAndMissingTlsHaveTheirOwnCauses() {
    String url = own.database().jdbcUrl();

    assertThat(failures(ctl.with("RESTANTE_DB_PASSWORD", "not-this-one")))
        .contains("refuses the user or the password")
        .doesNotContain("not-this-one");
    assertThat(failures(ctl.with("RESTANTE_DB_URL", url.replace("/restante", "/other"))))
        .contains("The database other does not exist");
    assertThat(
            failures(
                ctl.with(
                    "RESTANTE_DB_URL",
                    url + (url.contains("?") ? '&' : '?') + "sslMode=verify-full")))
        .contains("TLS with 127.0.0.1");
  }

  @Test
  void anonymousAccountThatHidesTheUserIsNamed() throws SQLException {
    own.administerDatabase("CREATE USER hidden@'%' IDENTIFIED BY 'right', ''@'127.0.0.1'");
    try {
      assertThat(
              failures(
                  ctl.with("RESTANTE_DB_USER", "hidden").with("RESTANTE_DB_PASSWORD", "right")))
          .contains("DROP USER ''@'127.0.0.1';");
    } finally {
      own.administerDatabase("DROP USER hidden@'%', ''@'127.0.0.1'");
    }
  }

  @Test
  void missingRightsAndAWrongClockFail() throws SQLException {
    String url = own.database().jdbcUrl();
    own.administerDatabase("CREATE OR REPLACE USER preflight@127.0.0.1 IDENTIFIED BY 'only-data'");
    Ctl limited =
        ctl.with("RESTANTE_DB_USER", "preflight").with("RESTANTE_DB_PASSWORD", "only-data");
    try {
      // The administrator of the tests may not grant, but it may edit the tables of the grants.
      own.administerDatabase(
          "INSERT INTO mysql.db (Host, Db, User, Select_priv,"
              + " Insert_priv, Update_priv, Delete_priv)"
              + " VALUES ('127.0.0.1', 'rest%', 'preflight', 'Y', 'Y', 'Y', 'Y')");
      own.administerDatabase("FLUSH PRIVILEGES");

      assertThat(failures(limited)).contains("The user lacks CREATE, ALTER, INDEX");
      limited.with("RESTANTE_DB_MIGRATE", "off").ok("preflight --no-ports");
    } finally {
      own.administerDatabase("DROP USER preflight@127.0.0.1");
    }
    String stopped = url + (url.contains("?") ? '&' : '?') + "sessionVariables=timestamp=1000";
    assertThat(failures(ctl.with("RESTANTE_DB_URL", stopped))).contains("Run NTP");
  }

  @Test
  void settingThatLosesWritesFails() throws SQLException {
    own.administerDatabase("SET GLOBAL innodb_flush_log_at_trx_commit = 2");
    try {
      assertThat(failures(ctl)).contains("SET GLOBAL innodb_flush_log_at_trx_commit = 1");
      assertThat(ctl.with("RESTANTE_DB_ACCEPT_DATA_LOSS", "true").ok("preflight --no-ports"))
          .containsPattern("WARNING.*A crash loses confirmed writes");
    } finally {
      own.administerDatabase("SET GLOBAL innodb_flush_log_at_trx_commit = 1");
    }
    // The node may have seen the setting, and the next test needs its writes.
    await()
        .atMost(Duration.ofSeconds(20))
        .during(Duration.ofSeconds(2))
        .until(() -> RestClient.at(own.rootUri(0).resolve("health")).get("/ready").status() == 200);
  }

  @Test
  void poolThatCanReachTheLimitOfPreparedStatementsGetsAWarning() {
    String advice = "400 times max_connections";

    assertThat(ctl.ok("preflight --no-ports")).doesNotContain(advice);
    assertThat(ctl.with("RESTANTE_DB_POOL_MAX", "200").ok("preflight --no-ports"))
        .contains("max_prepared_stmt_count is 16382", advice);
  }

  @Test
  void portOfARunningNodeAndAMissingKeyFileFail() {
    int port = own.node(0).httpPort();
    Ctl first = ctl.with("RESTANTE_KEYS_FILE", "new/keys.json");

    Ctl second =
        ctl.with("RESTANTE_HTTP_PORT", Integer.toString(port))
            .with("RESTANTE_HTTPS_PORT", "https")
            .with("RESTANTE_AMQP_PORT", Integer.toString(port))
            .with("RESTANTE_AMQP_TLS_PORT", "0")
            .with("RESTANTE_MANAGEMENT_PORT", Integer.toString(Ports.free()));

    assertThat(second.run("preflight").expect(1).out())
        .contains(
            "Port " + port + " of 127.0.0.1 cannot be opened",
            "RESTANTE_HTTPS_PORT must be",
            "or set RESTANTE_AMQP_PORT",
            "is free")
        .doesNotContain("RESTANTE_AMQP_TLS_PORT");
    assertThat(failures(first)).contains("keys.json does not exist");
    assertThat(first.with("RESTANTE_KEYS_CREATE", "true").ok("preflight --no-ports"))
        .contains("will create");
    assertThat(directory).isEmptyDirectory();
  }

  private static String failures(Ctl ctl) {
    List<String> failed =
        ctl.run("preflight --no-ports")
            .expect(1)
            .out()
            .lines()
            .filter(l -> l.startsWith("FAILED"))
            .toList();
    assertThat(failed).hasSize(1);
    return failed.get(0);
  }
}
