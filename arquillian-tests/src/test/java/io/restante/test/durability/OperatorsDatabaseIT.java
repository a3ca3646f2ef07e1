package io.restante.test.durability;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.restante.platform.database.pool.DriverOptions;
import io.restante.test.ctl.Ctl;
import io.restante.test.fixture.RestResource;
import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.OnOwnServer;
import io.restante.test.harness.OwnServer;
import io.restante.test.harness.Reply;
import io.restante.test.harness.RestClient;
import io.restante.test.harness.Together;
import io.restante.test.mailbox.RestMailbox;
import io.restante.test.queue.RestQueue;
import io.restante.test.record.RestCollection;
import io.restante.test.topic.RestTopic;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A node with a failover URL, on a database whose settings are not MariaDB's defaults. */
@OnOwnServer
class OperatorsDatabaseIT {
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  private static OwnServer own;

  @BeforeAll
  static void start() throws SQLException {
    own =
        OwnServer.builder()
            .databaseUrl(url -> failover(url) + "?sessionVariables=wait_timeout=12345")
            .databaseOption("--log-bin=binlog")
            .databaseOption("--sql-mode=ONLY_FULL_GROUP_BY,ANSI_QUOTES,PIPES_AS_CONCAT")
            .start();
    own.administerDatabase("CREATE TABLE shop.session (settings TEXT)");
    own.administerDatabase(
        """
        CREATE TRIGGER note_session AFTER INSERT ON domain FOR EACH ROW INSERT INTO shop.session
          VALUES (CONCAT_WS(' ', @@tx_isolation, @@innodb_lock_wait_timeout, @@wait_timeout))
        """);
  }

  @AfterAll
  static void stop() {
    own.close();
  }

  @BeforeEach
  void awaitWrites() {
    awaitThatAllWritesSucceed();
  }

  @Test
  void sessionsHaveTheSettingsOfRestanteAndOfTheUrlAfterEachReconnect() throws SQLException {
    for (int reconnect = 0; reconnect < 3; reconnect++) {
      endSessions();
      Together.call(8, i -> write());
    }

    assertThat(sessionSettings()).containsExactly("READ-COMMITTED 5 12345");
  }

  /** The open sessions stay read-only and new ones are not, as after a switchover. */
  @Test
  void nodeLeavesConnectionsThatTakeNoWrites() throws SQLException {
    try {
      own.administerDatabase("SET GLOBAL tx_read_only = 1");
      endSessions();
      for (int round = 0; round < 5; round++) {
        assertThat(Together.call(8, i -> createDomain().status())).containsOnly(503);
      }
    } finally {
      own.administerDatabase("SET GLOBAL tx_read_only = 0");
    }

    awaitThatAllWritesSucceed();
  }

  @Test
  void nodeIsNotReadyWhileTheBinaryLogHasStatements() throws SQLException {
    try {
      own.administerDatabase("SET GLOBAL binlog_format = 'STATEMENT'");
      endSessions();

      await()
          .atMost(TIMEOUT)
          .untilAsserted(() -> assertThat(ready().text()).contains("binlog_format=STATEMENT"));
      ready().expect(503);
      TroubledDatabaseIT.assertUnavailable(createDomain());
    } finally {
      own.administerDatabase("SET GLOBAL binlog_format = 'MIXED'");
    }

    awaitThatAllWritesSucceed();
    await().atMost(TIMEOUT).until(() -> ready().status() == 200);
  }

  @Test
  void nodeRefusesWritesWhileTheBinaryLogIsNotFlushed(@TempDir Path directory) throws SQLException {
    String remedy = "SET GLOBAL sync_binlog = 1";
    try {
      own.administerDatabase("SET GLOBAL sync_binlog = 0");

      await().atMost(TIMEOUT).untilAsserted(() -> assertThat(ready().text()).contains(remedy));
      assertThat(createDomain().expect(503).text()).contains(remedy);
      Ctl ctl =
          new Ctl(own.database().serverEnvironment(), directory, new byte[0])
              .with("RESTANTE_KEYS_FILE", own.keyFile().toString())
              .with("RESTANTE_DB_ACCEPT_DATA_LOSS", "true");
      assertThat(ctl.ok("preflight --no-ports")).contains(remedy);
    } finally {
      own.administerDatabase(remedy);
    }
    awaitThatAllWritesSucceed();
    await().atMost(TIMEOUT).until(() -> ready().status() == 200);
  }

  @Test
  void readsNeedNoFlushBecauseTheBinaryLogHasEachCommit() throws SQLException {
    String marker = "SELECT COALESCE(SUM(number % 1000000), -1) FROM flush_marker WHERE id = 0";
    own.admin(0).get("/domains").expect(200);
    long before = own.queryNumber(marker);

    await().during(Duration.ofSeconds(2)).until(() -> own.admin(0).get("/domains").status() == 200);

    assertThat(own.queryNumber(marker)).isEqualTo(before);
  }

  /** A silent connection would be ended after 8 s. This statement waits for a lock of the test. */
  @Test
  void longStatementGoesOnWhileTheNodeIsNotReady() throws SQLException {
    RestMailbox mailbox = TestDomain.newDomain(own.admin(0)).mailbox();
    CompletableFuture<Reply> submit;
    try (Connection holder = own.openDatabase();
        Statement statement = holder.createStatement()) {
      statement.execute("DO GET_LOCK('slow', 0)");
      own.administerDatabase(
          "CREATE DEFINER = restante@127.0.0.1 TRIGGER slow BEFORE INSERT ON envelope"
              + " FOR EACH ROW DO GET_LOCK('slow', 50), RELEASE_LOCK('slow')");
      submit = CompletableFuture.supplyAsync(() -> mailbox.submit("slow"));
      await().atMost(TIMEOUT).until(() -> hasWaitedElevenSeconds(statement));
      assertThat(ready().expect(503).text()).contains("a batch is stuck");
    } finally {
      own.administerDatabase("DROP TRIGGER IF EXISTS slow");
    }

    submit.join().expect(201);
    await().atMost(TIMEOUT).until(() -> ready().status() == 200);
  }

  private static boolean hasWaitedElevenSeconds(Statement statement) throws SQLException {
    try (ResultSet row =
        statement.executeQuery(
            "SELECT 1 FROM information_schema.PROCESSLIST WHERE STATE = 'User lock' AND TIME >= 11")) {
      return row.next();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"mailbox", "queue", "topic", "collection"})
  void checkAndRepairDoNotDependOnTheSqlModeOfTheServer(String kind) {
    TestDomain domain = TestDomain.newDomain(own.admin(0));
    RestResource<?> resource =
        switch (kind) {
          case "mailbox" -> domain.mailbox();
          case "queue" -> RestQueue.in(domain, Map.of());
          case "topic" -> RestTopic.in(domain, Map.of());
          default -> RestCollection.in(domain, Map.of());
        };

    Reply check =
        own.admin(0)
            .post("/admin/check", Map.of("domain", domain.domain(), kind + "Pattern", "*"))
            .expect(200);
    Reply repair =
        own.admin(0)
            .post("/admin/check/repair", Map.of("domain", domain.domain(), kind, resource.name()))
            .expect(200);

    assertThat(check.json().path("checked")).hasToString("1");
    assertThat(repair.json().path("after")).isNotEmpty().isEqualTo(repair.json().path("before"));
  }

  @ParameterizedTest
  @CsvSource({
    "transactionReplay, a URL with transactionReplay",
    "transactionReplay=1, a URL with transactionReplay",
    "useBulkStmts=true, the driver restante of this release"
  })
  void optionsThatCanLoseWritesAreRefused(String options, String reason) throws SQLException {
    String url = failover(own.database().jdbcUrl()) + "?" + options;
    try (Connection connection =
        DriverManager.getConnection(url, own.database().user(), own.database().password())) {
      assertThatThrownBy(() -> DriverOptions.requireSafe(connection))
          .hasMessageContaining(reason)
          .hasMessageNotContaining(own.database().password());
    }
  }

  private static String failover(String url) {
    return url.replace("jdbc:mariadb:", "jdbc:mariadb:sequential:");
  }

  private static void endSessions() throws SQLException {
    own.administerDatabase("KILL USER restante");
  }

  private static Reply createDomain() {
    return own.admin(0).put("/domains/" + TestDomain.unique("domain"), Map.of());
  }

  private static Reply write() {
    return Retries.untilSuccess(OperatorsDatabaseIT::createDomain);
  }

  private static void awaitThatAllWritesSucceed() {
    await()
        .atMost(TIMEOUT)
        .untilAsserted(
            () -> assertThat(Together.call(8, i -> createDomain().status())).containsOnly(201));
  }

  private static Reply ready() {
    return RestClient.at(own.rootUri(0).resolve("health")).get("/ready");
  }

  private static List<String> sessionSettings() throws SQLException {
    try (Connection connection = own.openDatabase();
        Statement statement = connection.createStatement();
        ResultSet row = statement.executeQuery("SELECT DISTINCT settings FROM shop.session")) {
      List<String> settings = new ArrayList<>();
      while (row.next()) {
        settings.add(row.getString(1));
      }
      return settings;
    }
  }
}
