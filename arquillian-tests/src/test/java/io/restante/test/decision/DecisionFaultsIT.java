package io.restante.test.decision;

import static io.restante.test.decision.Ledger.COMMITTED;
import static io.restante.test.jms.Application.patiently;
import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.decision.Ledger.Held;
import io.restante.test.failover.Relay;
import io.restante.test.fixture.TestDomain;
import io.restante.test.group.RestGroup;
import io.restante.test.harness.Freeze;
import io.restante.test.harness.Management;
import io.restante.test.harness.OnOwnServer;
import io.restante.test.harness.OwnServer;
import io.restante.test.jms.Application;
import io.restante.test.queue.RestQueue;
import io.restante.test.start.Timers;
import io.restante.test.topic.RestTopic;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Rows and messages stay together while nodes, databases and the connections between them fail. */
@OnOwnServer
@Isolated
@Tag("system")
class DecisionFaultsIT {
  /** Guarded has the driver {@code restante}. The nodes create the tables of decisions. */
  private static final List<String> DATASOURCES =
      List.of("Pg", "PgXa", "Maria", "MariaXa", "Guarded");

  private static final Duration RECOVERY = Duration.ofSeconds(15);

  @TempDir private static Path directory;
  @AutoClose private static OwnServer own;
  @AutoClose private static ShopDatabase postgres;
  @AutoClose private static ShopDatabase mariadb;

  private final String prefix = TestDomain.unique("t");
  private final List<Host> hosts = new ArrayList<>();
  private RestQueue replies;

  @BeforeAll
  static void start() throws IOException {
    own =
        OwnServer.builder()
            .nodes(2)
            .environment("RESTANTE_JMS_CREATE_DECISION_TABLE", "true")
            .start();
    postgres = ShopDatabase.postgres(false);
    mariadb = ShopDatabase.mariadb(directory);
    for (int node = 0; node < own.size(); node++) {
      Host lasting = Host.of(own, node);
      DATASOURCES.forEach(name -> database(name).addTo(lasting, name));
    }
  }

  @BeforeEach
  void connect() {
    hosts.addAll(List.of(Host.of(own, 0), Host.of(own, 1)));
    replies = Ledger.queue(hosts.get(1), Map.of());
  }

  @AfterEach
  void undeploy() {
    postgres.setReachable(true);
    mariadb.setReachable(true);
    own.startMissing();
    hosts.forEach(Host::close);
  }

  @Test
  void otherNodeEndsTheCommitsOfAKilledOne() throws SQLException {
    Ledger doomed = new Ledger(hosts.get(0), Map.of());
    RestQueue source = Ledger.queue(hosts.get(1), Map.of("maxLeaseSeconds", 8));
    RestQueue inMemory = Ledger.queue(hosts.get(1), Map.of());
    Ledger.enqueue(inMemory, "m", "volatile");
    doomed.hold("sql ExampleDS SELECT 1;receive " + inMemory.name());
    // The last two wait for the lock of the replies: in the preparation, and in the finish.
    List<String> moments = List.of("open ", "prepared ", "ended ", "open locked", "ended locked");
    List<String> texts = new ArrayList<>();
    List<String> gates = new ArrayList<>();
    for (String datasource : DATASOURCES) {
      for (String moment : moments) {
        String text = prefix + datasource + moment.replace(' ', '-');
        texts.add(text);
        gates.add(moment.split(" ", 2)[1] + text);
        Ledger.enqueue(source, text, Ledger.step(datasource, replies, text));
        var unused = doomed.start("handle " + source.name() + ";" + moment + text);
        doomed.awaitGate(gates.get(gates.size() - 1));
      }
    }
    new Ledger(hosts.get(1), Map.of(source.name(), 8));

    try (Connection lock = own.openDatabase();
        Statement sql = lock.createStatement()) {
      lock.setAutoCommit(false);
      sql.execute(
          "SELECT 1 FROM queue_counter WHERE queue_id = (SELECT id FROM queue WHERE name = '%s') FOR UPDATE"
              .formatted(replies.name()));
      gates.stream().filter(gate -> gate.startsWith("locked")).forEach(doomed::open);
      patiently()
          .until(() -> doomed.waiting().stream().noneMatch(gate -> gate.startsWith("locked")));
      own.node(0).kill();
    }
    long killed = System.nanoTime();

    patiently().atMost(RECOVERY).until(() -> prepared() == 1);
    System.out.printf("Recovered after %d ms.%n", (System.nanoTime() - killed) / 1_000_000);
    assertOneRowAndOneReply(source, texts);
    assertThat(hosts.get(1).commits().findValuesAsText("datasource"))
        .containsExactly("java:jboss/datasources/ExampleDS");
    own.startMissing();
    patiently().until(() -> inMemory.state("m").equals("READY"));
  }

  @Test
  void lostCommitCostsNoAttemptAndKeepsTheOrder() {
    RestQueue source = Ledger.queue(hosts.get(0), Map.of("maxAttempts", 1));
    Ledger ledger = new Ledger(hosts.get(0), Map.of(source.name(), 1));
    List<String> texts = new ArrayList<>();
    for (String datasource : DATASOURCES) {
      for (boolean isDelivered : List.of(false, true)) {
        String text = prefix + datasource + isDelivered;
        Relay relay = database(datasource).relay();
        relay.watch(text);
        Ledger.enqueue(source, text, Ledger.step(datasource, replies, text) + ";prepared " + text);
        Ledger.enqueue(source, text + "next", Ledger.step(datasource, replies, text + "next"));
        texts.addAll(List.of(text, text + "next"));
        ledger.awaitGate(text);

        relay.loseRequest(commitOf(datasource), isDelivered);
        ledger.open(text);

        patiently().until(() -> source.state(text + "next").equals("ACKED"));
        assertThat(database(datasource).rows(text)).containsExactly(text, text + "next");
      }
    }
    assertThat(Ledger.take(replies)).isEqualTo(texts);
  }

  @Test
  void messagesFollowTheRowsWhateverTheServerReports() {
    Ledger ledger = new Ledger(hosts.get(0), Map.of());
    for (String datasource : DATASOURCES) {
      for (boolean isDelivered : List.of(false, true)) {
        String text = prefix + datasource + isDelivered;
        database(datasource).relay().watch(text);
        Held held = ledger.hold(Ledger.step(datasource, replies, text));

        database(datasource).relay().loseRequest(commitOf(datasource), isDelivered);
        assertThat(held.proceed())
            .as(text)
            .contains(isDelivered && datasource.endsWith("Xa") ? COMMITTED : "Exception");

        patiently().until(() -> prepared() == 0);
        assertThat(Ledger.take(replies))
            .isEqualTo(database(datasource).rows(text))
            .hasSize(isDelivered ? 1 : 0);
      }
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"Pg", "PgXa"})
  void refusedCommitCountsAsAnAttempt(String datasource) {
    postgres.execute(
        "CREATE TABLE IF NOT EXISTS late (id INT UNIQUE DEFERRABLE INITIALLY DEFERRED)");
    RestQueue source = Ledger.queue(hosts.get(0), Map.of("maxAttempts", 2));
    new Ledger(hosts.get(0), Map.of(source.name(), 4));

    Ledger.enqueue(
        source,
        "m",
        Ledger.step(datasource, replies, prefix)
            + ";sql "
            + datasource
            + " INSERT INTO late VALUES (1), (1)");

    patiently().until(() -> source.state("m").equals("DEAD_LETTERED"));
    assertThat(source.inspect("m").text()).contains("duplicate key");
    assertThat(Ledger.take(replies)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"Pg", "Maria"})
  void outageBeforeTheDecisionIsNamedAndCostsNoAttempt(String datasource) {
    RestQueue source = Ledger.queue(hosts.get(0), Map.of("maxAttempts", 1));
    Ledger ledger = new Ledger(hosts.get(0), Map.of(source.name(), 4));
    Ledger.enqueue(source, "m", Ledger.step(datasource, replies, prefix) + ";open gate");
    ledger.awaitGate("gate");

    database(datasource).relay().cut();
    ledger.open("gate");

    assertOneRowAndOneReply(source, List.of(prefix));
    assertThat(hosts.get(0).bean(source.name()).path("lastError").asText())
        .contains("datasources/" + datasource + " is unavailable");
  }

  @Test
  void databaseThatTurnsReadOnlyCostsNoAttempt() {
    RestQueue source = Ledger.queue(hosts.get(0), Map.of("maxAttempts", 1));
    new Ledger(hosts.get(0), Map.of(source.name(), 4))
        .commit(Ledger.step("PgXa", replies, "before"));
    postgres.execute("ALTER ROLE shop SET default_transaction_read_only = on");
    try {
      postgres.relay().cut();
      Ledger.enqueue(source, "m", "sql PgXa SELECT 1");
      patiently().until(() -> hosts.get(0).bean(source.name()).toString().contains("read-only"));
    } finally {
      postgres.execute("BEGIN READ WRITE; ALTER ROLE shop RESET ALL; COMMIT");
      postgres.relay().cut();
    }

    patiently().until(() -> source.state("m").equals("ACKED"));
  }

  @Test
  void transactionThatIsReadOnlyBySqlIsNamed() {
    assertThat(
            new Ledger(hosts.get(0), Map.of())
                .run("sql Pg SET TRANSACTION READ ONLY;send " + replies.name() + " x"))
        .contains("restante_decision", "read-only transaction");
  }

  @Test
  void xaDatasourcesThatCannotDecideCommitWithRestanteDs() {
    hosts.get(0).datasource("SecondXa", "jdbc:h2:mem:second", "sa", "sa");
    hosts.get(0).datasource("ThirdXa", "jdbc:h2:mem:third", "sa", "sa");

    new Ledger(hosts.get(0), Map.of())
        .commit("sql SecondXa SELECT 1;sql ThirdXa SELECT 1;send " + replies.name() + " " + prefix);

    assertThat(Ledger.take(replies)).containsExactly(prefix);
  }

  @Test
  void beanWithOneSlotWaitsForItsCommitInDoubtAlsoAfterARestart() {
    RestQueue source = Ledger.queue(hosts.get(1), Map.of());
    Ledger ledger = new Ledger(hosts.get(0), Map.of(source.name(), 1));
    Ledger.enqueue(source, "first", Ledger.step("Pg", replies, prefix + 1) + ";prepared gate");
    Ledger.enqueue(source, "second", Ledger.step("Maria", replies, prefix + 2));
    ledger.awaitGate("gate");

    postgres.setReachable(false);
    ledger.open("gate");
    patiently()
        .until(() -> own.admin(0).get("/admin/beans").text().contains("waits for the commit"));
    hosts
        .get(0)
        .manage(
            server ->
                server.execute(Management.operation("redeploy", "deployment", "restante.ear")));
    own.node(0).awaitReady();
    patiently()
        .until(() -> hosts.get(0).commits().toString().contains("datasources/Pg is unavailable"));
    assertThat(source.state("second")).isEqualTo("READY");
    postgres.setReachable(true);

    Ledger.awaitEmpty(source);
    assertThat(Ledger.take(replies)).containsExactly(prefix + 1, prefix + 2);
  }

  @Test
  void commitStaysInDoubtWhileItsNameLeadsToAnotherDatabase() {
    leaveInDoubt(new Ledger(hosts.get(0), Map.of()).hold(Ledger.step("Pg", replies, prefix)));
    postgres.execute(
        "UPDATE restante_decision SET installation = reverse(installation) WHERE id = '0'");

    postgres.setReachable(true);

    patiently().until(() -> hosts.get(1).commits().toString().contains("another database"));
    postgres.execute(
        "UPDATE restante_decision SET installation = reverse(installation) WHERE id = '0'");
    patiently().until(() -> prepared() == 0);
  }

  @Test
  void commitFromBeforeARestoreIsOnlyRead() {
    Ledger ledger = new Ledger(hosts.get(0), Map.of());
    RestGroup group =
        RestGroup.of(RestTopic.in(TestDomain.newDomain(own.admin(0)), Map.of()), Map.of());
    group.topic().publish("e", Application.body("e")).expect(201);
    String user = own.admin(0).get("/whoami").json().required("name").asText();
    Held committed =
        ledger.hold(
            "as %s;receive %s;%s"
                .formatted(user, group.path(), Ledger.step("Pg", replies, prefix)));
    leaveInDoubt(ledger.hold(Ledger.step("Pg", replies, "unknown")));
    committed.proceed();
    List<String> ids =
        patiently()
            .until(() -> hosts.get(0).commits().findValuesAsText("id"), all -> all.size() == 2);
    assertThat(hosts.get(0).commits().at("/0/messages/0").toString())
        .contains(group.path(), "\"messageId\":\"e\"");
    postgres.execute(
        "INSERT INTO restante_decision VALUES ('%s', 'any', 'committed', 0) ON CONFLICT (id) DO UPDATE SET outcome = 'committed'"
            .formatted(ids.get(0)));
    postgres.execute("DELETE FROM restante_decision WHERE id = '%s'".formatted(ids.get(1)));
    // Their marker is deleted too. The real one stays, because the commits of other tests name it.
    ShopDatabase.column(
        own::openDatabase,
        "UPDATE prepared_part SET origin = JSON_REPLACE(origin, '$[5]', REPEAT('0', 30)) WHERE part = 0");

    own.admin(0).post("/admin/restored", Map.of()).expect(200);
    hosts.forEach(
        host -> host.manage(server -> Timers.trigger(server, "recover prepared commits")));
    postgres.setReachable(true);

    patiently()
        .until(
            () ->
                prepared() == 1 && hosts.get(0).commits().toString().contains("before a restore"));
    assertThat(Ledger.take(replies)).containsExactly(prefix);
    assertThat(group.counter("checkpoint")).isPositive();
    own.admin(1).post("/admin/commits/" + ids.get(1) + "/abort", null).expect(204);
  }

  @ParameterizedTest
  @ValueSource(strings = {"Pg", "Maria"})
  void onlyOldDecisionsOfThisInstallationAreDeleted(String datasource) {
    new Ledger(hosts.get(0), Map.of()).commit(Ledger.step(datasource, replies, prefix));
    String installation =
        ShopDatabase.column(own::openDatabase, "SELECT id FROM installation").get(0);
    Map.of(61, installation, 59, installation, 62, "another")
        .forEach(
            (minutes, owner) ->
                database(datasource)
                    .execute(
                        "INSERT INTO restante_decision VALUES ('%014d%016d', '%s', 'committed', -%d)"
                            .formatted(
                                System.currentTimeMillis() - minutes * 60_000L,
                                0,
                                owner,
                                minutes)));

    hosts.get(0).manage(server -> Timers.trigger(server, "delete old decisions"));

    patiently()
        .untilAsserted(
            () ->
                assertThat(
                        database(datasource)
                            .column(
                                "SELECT probes FROM restante_decision WHERE probes < 0 OR id = '0' ORDER BY id"))
                    .containsExactly("0", "-62", "-59"));
  }

  @Test
  void probesRaceTheCommits() {
    ProbeRace.run(hosts, "Pg", postgres::connect);
  }

  @Test
  void eachDatabaseIsKilledAndFrozenUnderLoad() {
    Map<String, RestQueue> sources = new LinkedHashMap<>();
    Map<String, Integer> slots = new HashMap<>();
    for (String datasource : DATASOURCES) {
      sources.put(
          datasource,
          Ledger.queue(
              hosts.get(0),
              Map.of(
                  "maxAttempts",
                  1_000,
                  "maxLeaseSeconds",
                  10,
                  "retryBaseMillis",
                  500,
                  "retryMaxMillis",
                  500)));
      slots.put(sources.get(datasource).name(), 3);
    }
    hosts.forEach(host -> new Ledger(host, slots));
    List<String> texts = new ArrayList<>();
    Consumer<String> send =
        datasource -> {
          List<String> more =
              IntStream.range(texts.size(), texts.size() + 60).mapToObj(i -> prefix + i).toList();
          Ledger.enqueue(
              sources.get(datasource),
              more,
              text -> Ledger.step(datasource, replies, text) + ";work 100");
          texts.addAll(more);
        };
    Function<String, Runnable> continues =
        datasource ->
            () -> {
              send.accept(datasource);
              Ledger.awaitEmpty(sources.get(datasource));
              patiently().until(() -> !hosts.get(0).commits().isEmpty());
            };
    List<Runnable> faults =
        List.of(
            () -> postgres.killDuring(continues.apply("MariaXa")),
            () -> mariadb.killDuring(continues.apply("PgXa")),
            () -> Freeze.during(postgres.pid(), continues.apply("Maria")),
            () -> Freeze.during(mariadb.pid(), continues.apply("Pg")),
            () -> {
              own.database().kill();
              own.startMissing();
            },
            () ->
                Freeze.during(
                    own.database().pid(), () -> assertThat(replies.get().status()).isEqualTo(503)));

    for (Runnable fault : faults) {
      DATASOURCES.forEach(send);
      patiently()
          .pollInterval(Duration.ofMillis(1))
          .until(
              () ->
                  ShopDatabase.column(
                              own::openDatabase,
                              "SELECT DISTINCT JSON_VALUE(origin, '$[1]') FROM prepared_part WHERE part = 0")
                          .size()
                      == 2);
      fault.run();
      sources.values().forEach(Ledger::awaitEmpty);
    }

    assertOneRowAndOneReply(sources.get("Pg"), texts);
  }

  private static void leaveInDoubt(Held held) {
    postgres.setReachable(false);
    assertThat(held.proceed()).isNotEqualTo(COMMITTED);
  }

  private void assertOneRowAndOneReply(RestQueue source, List<String> texts) {
    Ledger.awaitEmpty(source);
    List<String> sorted = texts.stream().sorted().toList();
    assertThat(
            Stream.of(postgres, mariadb)
                .flatMap(database -> database.rows(prefix).stream())
                .sorted()
                .toList())
        .isEqualTo(sorted);
    assertThat(Ledger.take(replies).stream().sorted().toList()).isEqualTo(sorted);
    assertThat(hosts.get(1).inconsistent("main")).isEmpty();
  }

  private static int prepared() {
    return ShopDatabase.column(own::openDatabase, "SELECT millis FROM prepared_part WHERE part = 0")
        .size();
  }

  /** PostgreSQL's driver prepares its commit, which then has no text. */
  private static String commitOf(String datasource) {
    return datasource.startsWith("Pg") ? "" : "COMMIT";
  }

  private static ShopDatabase database(String datasource) {
    return datasource.startsWith("Pg") ? postgres : mariadb;
  }
}
