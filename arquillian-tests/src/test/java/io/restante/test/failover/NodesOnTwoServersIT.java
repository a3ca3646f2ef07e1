package io.restante.test.failover;

import static io.restante.test.harness.Program.patiently;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.restante.test.ctl.Ctl;
import io.restante.test.ctl.Preflight;
import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.OnOwnServer;
import io.restante.test.harness.OwnServer;
import io.restante.test.harness.Reply;
import io.restante.test.harness.RestClient;
import io.restante.test.harness.ServerLog;
import io.restante.test.start.Redeployment;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two nodes on a Galera cluster of two servers. Each node has its own proxy. */
@OnOwnServer
@Tag("system")
class NodesOnTwoServersIT {
  private static final Duration THREE_REPORTS = Duration.ofSeconds(30);

  @TempDir private static Path directory;
  private static GaleraCluster galera;
  private static GaleraServer first;
  private static GaleraServer second;
  private static List<Relay> proxies;
  private static OwnServer own;

  @BeforeAll
  static void start() throws IOException, SQLException {
    proxies = List.of(new Relay(), new Relay());
    own =
        OwnServer.builder()
            .nodes(2)
            .databaseUrl(0, url(proxies.get(0)))
            .databaseUrl(1, url(proxies.get(1)))
            .build();
    galera = new GaleraCluster(new Page(), directory);
    galera.startSingleServer(own.database().password());
    first = galera.servers().get(0);
    second = galera.servers().get(1);
    first.startCluster();
    second.join();
    first.awaitSynced();
    proxies.forEach(proxy -> proxy.redirect(first.port()));
    own.node(0).start().awaitReady();
    own.node(1).start().awaitReady();
  }

  @AfterAll
  static void stop() throws IOException {
    own.close();
    galera.close();
    for (Relay proxy : proxies) {
      proxy.close();
    }
  }

  @BeforeEach
  void useTheFirstServer() {
    failOverTo(first);
  }

  @Test
  void nodeOnAnotherServerRefusesWritesAndWaitsToStartUntilItsProxyIsCorrected() {
    ServerLog log = ServerLog.fromNow(own, 1);
    move(proxies.get(1), second);

    await()
        .atMost(THREE_REPORTS)
        .untilAsserted(() -> assertThat(ready(1).text()).contains("another database server"));
    ready(1).expect(503);
    assertThat(write(1).expect(503).text()).contains("another database server");
    assertThat(String.join("\n", log.lines()))
        .containsPattern(
            "refuses writes.*node1.*:%d .*:%d ".formatted(first.port(), second.port()));
    write(0).expect(201);

    try (Redeployment ear = Redeployment.on(own, 1)) {
      assertThat(ear.with(Map.of()).log()).containsPattern("waits to start.*node1");
    }
    move(proxies.get(1), first);
    awaitWrites(1);
  }

  @Test
  void failoverIsNoConflict() throws SQLException {
    List<ServerLog> logs = List.of(ServerLog.fromNow(own, 0), ServerLog.fromNow(own, 1));

    failOverTo(second);

    String afterReports =
        "SELECT MIN(seen_at) > '%s' + INTERVAL 2 SECOND FROM restante.node"
            .formatted(second.value("SELECT UTC_TIMESTAMP(3)"));
    patiently().until(() -> second.value(afterReports).equals("1"));
    assertThat(logs).flatMap(ServerLog::lines).noneMatch(line -> line.contains("refuses writes"));
  }

  @Test
  void serverThatDoesNotReplicateTheSchemaIsRefused() throws IOException {
    second.leave();
    second.join("--binlog-ignore-db=restante");
    Ctl ctl =
        new Ctl(own.database().serverEnvironment(), directory, new byte[0])
            .with("RESTANTE_DB_URL", url(proxies.get(1)))
            .with("RESTANTE_KEYS_FILE", own.keyFile().toString());
    assertThat(ctl.ok("preflight --no-ports")).containsPattern("OK +log filter");

    try (Redeployment ear = Redeployment.on(own, 1)) {
      try {
        move(proxies.get(1), second);

        assertThat(Preflight.failing(ctl)).containsPattern("FAILED +log filter.*binlog_ignore_db");
        Redeployment.Attempt refused = patiently().until(() -> ear.with(Map.of()), this::hasFailed);
        assertThat(refused.log()).contains("binlog_ignore_db");
      } finally {
        move(proxies.get(1), first);
        second.leave();
        second.join();
      }
    }
  }

  /** An attempt that gets a closed connection of the pool only waits for the database. */
  private boolean hasFailed(Redeployment.Attempt attempt) {
    return !attempt.deployed();
  }

  /** Closes all connections before the new writer gets one, as the proxy of the manual does. */
  private static void failOverTo(GaleraServer writer) {
    proxies.forEach(proxy -> proxy.setRefusing(true));
    proxies.forEach(proxy -> proxy.redirect(writer.port()));
    proxies.forEach(proxy -> proxy.setRefusing(false));
    awaitWrites(0);
    awaitWrites(1);
  }

  private static void move(Relay proxy, GaleraServer server) {
    proxy.redirect(server.port());
    proxy.cut();
  }

  private static void awaitWrites(int node) {
    patiently().until(() -> ready(node).status() == 200 && write(node).status() == 201);
  }

  private static Reply write(int node) {
    return own.admin(node).put("/domains/" + TestDomain.unique("domain"), Map.of());
  }

  private static Reply ready(int node) {
    return RestClient.at(own.rootUri(node).resolve("health")).get("/ready");
  }

  private static String url(Relay proxy) {
    return "jdbc:mariadb://" + proxy.address() + "/restante";
  }
}
