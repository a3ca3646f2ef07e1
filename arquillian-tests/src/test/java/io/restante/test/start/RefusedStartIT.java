package io.restante.test.start;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.harness.FaultServer;
import io.restante.test.harness.OnFaultServer;
import io.restante.test.harness.OwnServer;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Nodes that do not start because of a wrong setting, and name it in the log. Otherwise they would
 * fail at the first request that needs it. Each case costs a deployment, so this class has one
 * setting for each way in which a start reads them. Unit tests in the module ejb check the others
 * without a server.
 */
@OnFaultServer
class RefusedStartIT {

  private static OwnServer own;
  private static Redeployment ear;

  @BeforeAll
  static void undeploy() {
    own = FaultServer.running();
    ear = Redeployment.on(own);
  }

  @AfterAll
  static void deployAgain() {
    ear.close();
  }

  record Wrong(String key, String value, String allowed) {}

  /**
   * Returns the wrong settings of each deployment. Different beans read the settings of one
   * deployment, and a failure of one does not stop the others.
   */
  static Stream<List<Wrong>> deployments() {
    return Stream.of(
        List.of(
            new Wrong("restante.jwt.algorithms", "HS256", "some of [ES256, "),
            new Wrong("restante.ratelimit.read.per-minute", "0", "1 to 100000000"),
            new Wrong("restante.pipeline.workers", "0", "1 to 64"),
            new Wrong("restante.audit.retention", "PT1H", "PT24H to PT876000H")),
        List.of(
            new Wrong("restante.mailbox.ttl.maximum", "30 days", "PT24H to PT720H"),
            new Wrong("restante.proxy.trusted", "gateway", "ranges such as 10.0.0.0/8")));
  }

  @ParameterizedTest
  @MethodSource("deployments")
  void wrongSettingsStopTheDeploymentAndAreLogged(List<Wrong> settings) {
    Redeployment.Attempt attempt =
        ear.with(settings.stream().collect(Collectors.toMap(Wrong::key, Wrong::value)));

    assertThat(attempt.deployed()).as("deployed with %s", settings).isFalse();
    assertThat(settings)
        .allSatisfy(
            wrong ->
                assertThat(attempt.log())
                    .containsPattern(
                        "Setting %s is \"%s\"; allowed is .*%s"
                            .formatted(
                                wrong.key(), wrong.value(), Pattern.quote(wrong.allowed()))));
  }

  @Test
  void weakAdministratorTokenIsRefusedAndNotLogged() {
    Redeployment.Attempt attempt = ear.with(Map.of("restante.admin.token", "rst_swordfish"));

    assertThat(attempt.deployed()).isFalse();
    assertThat(attempt.log())
        .contains("Setting restante.admin.token is")
        .contains("at least 20 random characters")
        .doesNotContain("swordfish");
  }

  @Test
  void missingKeyFileIsRefusedWithAnInstruction(@TempDir Path directory) {
    Path file = directory.resolve("keys.json");

    Redeployment.Attempt attempt =
        ear.with(Map.of("restante.keys.file", file.toString(), "restante.keys.create", "false"));

    assertThat(attempt.deployed()).isFalse();
    assertThat(attempt.log())
        .contains("Setting restante.keys.file is \"" + file + "\"")
        .contains("set restante.keys.create=true at the very first start to make one");
    assertThat(file).doesNotExist();
  }

  @Test
  void emptyDatabaseIsRefusedIfMigrationIsOff() throws SQLException {
    try (Connection connection = own.openDatabase()) {
      dropAllTables(connection);

      Redeployment.Attempt attempt = ear.with(Map.of("restante.db.migrate", "off"));

      assertThat(attempt.deployed()).isFalse();
      assertThat(attempt.log()).contains("lacks migration 001", "\"restantectl schema\"");
      assertThat(tables(connection)).isEmpty();
    }
    assertThat(ear.with(Map.of()).deployed()).as("deployed with migrations").isTrue();
  }

  private static void dropAllTables(Connection connection) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute("SET foreign_key_checks = 0");
      for (String table : tables(connection)) {
        statement.execute("DROP TABLE `" + table + "`");
      }
      statement.execute("SET foreign_key_checks = 1");
    }
  }

  private static List<String> tables(Connection connection) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet row = statement.executeQuery("SHOW TABLES")) {
      List<String> tables = new ArrayList<>();
      while (row.next()) {
        tables.add(row.getString(1));
      }
      return tables;
    }
  }
}
