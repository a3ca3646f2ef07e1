package io.restante.test.failover;

import static io.restante.test.harness.Program.patiently;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import io.restante.client.RestanteClient;
import io.restante.driver.PrimaryDriver;
import io.restante.platform.database.migration.MigrationRunner;
import io.restante.test.durability.Retries;
import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.Metrics;
import io.restante.test.harness.OnOwnServer;
import io.restante.test.harness.OwnServer;
import io.restante.test.harness.Program;
import io.restante.test.harness.Reply;
import io.restante.test.harness.RestClient;
import io.restante.test.mailbox.RestMailbox;
import io.restante.test.queue.RestQueue;
import io.restante.test.topic.RestTopic;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.http.HttpClient;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * The installation of docs/operations/high-availability.md. The first test upgrades it under load,
 * and makes its database fail. It prints how long each event has stopped the Java client.
 */
@OnOwnServer
@Isolated
@Tag("system")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class HighAvailabilityIT {

  /** The checksum of V010 in the databases of the releases. */
  private static final int CHECKSUM = 1_978_238_881;

  /** Other tests run beside this one, and may make each pause several times as long. */
  private static final Duration CALL_TIMEOUT = Duration.ofMinutes(3);

  private static final int CONFLICTS = 10;
  private static final int LARGE = 250_000;
  private static final int BATCH = 100;

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private static Path directory;

  private static Installation installation;
  private static OwnServer own;
  private static GaleraCluster galera;

  private JavaClientBook application;
  private Books books;
  private StepBook steps;

  @BeforeAll
  static void start() throws IOException, InterruptedException, SQLException {
    installation = new Installation(directory);
    own = installation.own();
    galera = installation.galera();
    installation.start();
  }

  @AfterAll
  static void stop() {
    if (installation != null) {
      installation.close();
    }
  }

  @Test
  @Order(1)
  void rollingUpgradeAndFailoverLoseNoAnsweredWriteAndFailNoCall()
      throws IOException, SQLException, GeneralSecurityException {
    List<RestClient> entrances = List.of(installation.admin(), installation.admin());
    try (JavaClientBook java = new JavaClientBook(javaClient());
        StepBook bean = new StepBook(own, () -> galera.writer().connect());
        Books all = new Books(own, entrances, java, bean)) {
      steps = bean;
      application = java;
      books = all;
      books.start();
      awaitProgressAfter("the start");

      upgradeOneNodeAfterTheOther();
      killTheWriterAndBringItBack();
      cutTheWriterOff();
      moveTheWrites();
      writeOnAnotherServerToo();

      installation.awaitNodes();
      books.verify();
      System.out.printf("Steps of the clients: %d%n", books.steps());
    }
    assertThat(own.admin(0).get("/admin/dispatch").text("state")).isEqualTo("RUNNING");
  }

  private void upgradeOneNodeAfterTheOther() throws IOException {
    String oldSchema = check(1, "schema");
    upgrade(0, Installation.THIS_BUILD);
    patiently().until(() -> check(0, "nodes").equals("1 with an earlier build"));
    steps.deployOn(0);
    awaitProgressAfter("the upgrade of the first node");

    books.slowlyDuring(() -> installation.redeploy(1));
    awaitProgressAfter("a start of the old release on the new schema");
    assertThat(check(1, "schema")).isEqualTo(check(0, "schema")).isNotEqualTo(oldSchema);
    for (int node = 0; node < own.size(); node++) {
      awaitWritesAt(node);
    }

    upgrade(1, Installation.THIS_BUILD);
    awaitProgressAfter("the upgrade of the second node");
    awaitWritesAt(1);
    steps.deployOn(1);
    awaitProgressAfter("the deployment of the second application");
    own.admin(0).post("/admin/upgrade/complete", null).expect(204);
  }

  private void upgrade(int node, Path ear) throws IOException {
    installation.stopForUpgrade(node, ear);
    books.slowlyDuring(() -> installation.startAgain(node));
  }

  private void killTheWriterAndBringItBack() throws IOException, SQLException {
    GaleraServer killed = galera.writer();
    killed.close();
    awaitProgressAfter("a kill of the writer");
    GaleraServer writer = galera.writer();
    assertThat(writer).isNotSameAs(killed);

    killed.join();
    galera.awaitAllUp();
    // The nodes have to open new connections, which must not go to the server that is back.
    writer.execute("KILL USER restante");
    awaitProgressAfter("its return, and the end of all sessions");
    assertThat(galera.writer()).isSameAs(writer);
    assertThat(killed.counter("wsrep_local_commits")).isZero();
  }

  /** The writer still accepts connections, so only its state of Galera shows the failure. */
  private void cutTheWriterOff() throws SQLException {
    GaleraServer isolated = galera.writer();
    isolated.isolate(true);
    awaitProgressAfter("a cut between the writer and the other servers");
    assertThat(galera.writer()).isNotSameAs(isolated);

    isolated.isolate(false);
    isolated.awaitSynced();
    galera.awaitAllUp();
  }

  private void moveTheWrites() {
    GaleraServer before = galera.writer();
    galera.takeOutDuring(before, () -> awaitProgressAfter("a move of the writes"));
    assertThat(galera.writer()).isNotSameAs(before);
  }

  private void writeOnAnotherServerToo() throws SQLException {
    try (Conflicts conflicts = new Conflicts(galera.standby())) {
      conflicts.await(galera.writer(), CONFLICTS);
    }
    awaitProgressAfter("certification failures");
  }

  @Test
  void auditHasTheAddressOfTheClientAndNotOneThatItHasInvented() {
    installation.awaitNodes();
    Program.shell(
        ("curl -sS --noproxy '*' --max-time 60 --interface 127.0.0.7 -H 'X-Forwarded-For: 127.0.0.9'"
                + " -H 'Authorization: Bearer rst_wrong' %s/whoami")
            .formatted(installation.balancer().baseUri()));

    patiently()
        .until(
            () -> own.admin(0).get("/admin/audit?action=authenticate").expect(200).text(),
            audit -> audit.contains("127.0.0.7"));
  }

  @Test
  void clientThatHangsUpDuringALongPollGetsNoLease() throws IOException {
    installation.awaitNodes();
    RestQueue queue = RestQueue.in(TestDomain.newDomain(installation.admin()), Map.of());
    URI base = installation.balancer().baseUri();
    String body = "{\"waitSeconds\":20,\"leaseSeconds\":300}";
    String request =
        String.join(
            "\r\n",
            "POST %s%s/receive HTTP/1.1".formatted(base.getPath(), queue.path()),
            "Host: localhost",
            "Authorization: Bearer " + own.adminToken(),
            "Content-Type: application/json",
            "Content-Length: " + body.length(),
            "",
            body);
    try (Socket client = new Socket(base.getHost(), base.getPort())) {
      client.setSoTimeout(1_000);
      client.getOutputStream().write(request.getBytes(StandardCharsets.UTF_8));
      assertThatThrownBy(client.getInputStream()::read).isInstanceOf(SocketTimeoutException.class);
    }

    queue.enqueue("first").expect(201);

    patiently().during(Duration.ofSeconds(1)).until(() -> queue.state("first").equals("READY"));
  }

  /** The driver uses the same question to tell a long statement from a lost one. */
  @Test
  void driverEndsALostSessionWhileTheServerHasCommitsToApply() throws IOException, SQLException {
    GaleraServer server = galera.standby();
    try (Relay relay = new Relay();
        Connection administrator = server.connect();
        Statement statement = administrator.createStatement()) {
      relay.redirect(server.port());
      Properties login = new Properties();
      login.putAll(Map.of("user", "restante", "password", own.database().password()));
      try (Connection lost =
              new PrimaryDriver().connect("jdbc:mariadb://" + relay.address(), login);
          Statement locking = lost.createStatement()) {
        locking.execute("DO GET_LOCK('lost', 0)");
        // As on a server whose operator lets all sessions wait.
        statement.execute("SET GLOBAL wsrep_sync_wait = 7");
        statement.execute("SET SESSION wsrep_sync_wait = 0");
        statement.execute("FLUSH TABLES WITH READ LOCK");
        TestDomain.newDomain(own.admin(0));
        relay.silence();
      }

      try (ResultSet isFree = statement.executeQuery("SELECT GET_LOCK('lost', 40)")) {
        assertThat(isFree.next() && isFree.getBoolean(1)).isTrue();
      }
    }
  }

  @Test
  void newSchemaHasTheChecksumsOfTheReleasedMigrations() throws SQLException {
    GaleraServer server = galera.writer();
    server.execute("CREATE DATABASE fresh CHARACTER SET utf8mb4");

    new MigrationRunner(server.dataSource("fresh")).apply(null);

    assertThat(
            server.value(
                """
                SELECT CONCAT_WS(' ', @@wsrep_on + 0, cache_size <= 1, checksum)
                FROM fresh.topic_transaction, fresh.flyway_schema_history WHERE version = '010'
                """))
        .isEqualTo("1 1 " + CHECKSUM);
  }

  @Test
  void batchesCanBeLargerThanAPacket() {
    TestDomain domain = TestDomain.newDomain(own.admin(0));
    RestMailbox mailbox = domain.mailbox();
    RestQueue queue = RestQueue.in(domain, Map.of());
    RestTopic topic = RestTopic.in(domain, Map.of());
    String payload = RestTopic.payloadOf(LARGE);

    requireStored(
        "/domains/%s/envelopes".formatted(domain.domain()),
        id -> RestMailbox.envelope(id, new byte[LARGE], Map.of("mailbox", mailbox.name())));
    requireStored(
        "/domains/%s/messages".formatted(domain.domain()),
        id -> RestQueue.message(id, Map.of("queue", queue.name(), "payload", payload)));
    requireStored(
        "/domains/%s/events".formatted(domain.domain()),
        id -> topic.item(id, Map.of("payload", payload)));
  }

  private static void requireStored(String path, Function<String, Map<String, Object>> item) {
    List<Map<String, Object>> items =
        IntStream.range(0, BATCH).mapToObj(i -> item.apply("large-" + i)).toList();
    Reply reply =
        Retries.untilSuccess(() -> installation.admin().post(path, Map.of("items", items)));
    assertThat(RestTopic.statuses(reply)).hasSize(BATCH).isSubsetOf(200, 201);
  }

  private void awaitProgressAfter(String event) {
    books.awaitProgress();
    System.out.printf(
        "Longest call of a producer after %s: %d ms%n",
        event, application.takeLongestCall().toMillis());
  }

  private static void awaitWritesAt(int node) {
    patiently().until(() -> Metrics.ofPipeline(own.node(node), "queue", "batch_requests_sum") > 0);
  }

  private static RestanteClient javaClient() throws IOException, GeneralSecurityException {
    Balancer balancer = installation.balancer();
    return RestanteClient.builder()
        .endpoint(balancer.tlsBaseUri().toString())
        .http(
            HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .sslContext(balancer.trust()))
        .token(own::adminToken)
        .timeout(CALL_TIMEOUT)
        .build();
  }

  private static String check(int node, String name) {
    Reply ready = RestClient.at(own.rootUri(node).resolve("health")).get("/ready");
    for (JsonNode check : ready.json().path("checks")) {
      if (check.path("name").asText().equals(name)) {
        return check.path("detail").asText();
      }
    }
    throw new AssertionError(ready);
  }
}
