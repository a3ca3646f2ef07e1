package io.restante.test.decision;

import static io.restante.test.jms.Application.patiently;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.restante.test.failover.Relay;
import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.OnOwnServer;
import io.restante.test.harness.OwnServer;
import io.restante.test.queue.RestQueue;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** One archive meets the same faults on Artemis with XA and on Restante, which is never worse. */
@OnOwnServer
@Tag("system")
class SameFaultsIT {
  private static final String TENANT =
      """
      <data-source>
        <name>java:app/Shop</name><class-name>org.h2.jdbcx.JdbcDataSource</class-name>
        <url>jdbc:h2:%s;WRITE_DELAY=0</url>
      </data-source>
      """;

  @TempDir private static Path directory;
  private static Relay toRestante;
  private static OwnServer own;
  private static ShopDatabase postgres;
  private static ShopDatabase mariadb;

  private Broker broker;
  private Host host;
  private String source;
  private Ledger ledger;

  /** What one message has left. */
  private record Books(int rows, int replies) {}

  @BeforeAll
  static void start() throws IOException {
    toRestante = new Relay();
    own =
        Broker.server()
            .databaseUrl(url -> url.replaceFirst("//[^/]+", "//" + toRestante.address()))
            .build();
    toRestante.redirect(own.database().port());
    own.startMissing();
    postgres = ShopDatabase.postgres(true);
    postgres.execute(Ledger.table("postgresql"));
    mariadb = ShopDatabase.mariadb(directory.resolve("mariadb"));
    mariadb.execute(Ledger.table("mariadb"));
    Host lasting =
        Host.of(own, 0)
            .datasource("NoTableXa", "jdbc:h2:" + directory.resolve("empty"), "sa", "sa");
    List.of("Pg", "PgSorted", "PgXa", "Maria", "MariaXa")
        .forEach(name -> database(name).addTo(lasting, name));
  }

  @AfterAll
  static void stop() throws IOException {
    own.close();
    toRestante.close();
    postgres.close();
    mariadb.close();
  }

  @AfterEach
  void undeploy() {
    own.startMissing();
    if (ledger != null) {
      ledger.open("gate");
    }
    host.close();
  }

  /** On Artemis, the server takes a lost second phase of MariaDB for a heuristic outcome. */
  @ParameterizedTest
  @CsvSource({
    "ARTEMIS,  PgXa,    false, 1, 1",
    "ARTEMIS,  PgXa,    true,  1, 1",
    "ARTEMIS,  MariaXa, false, 1, 2",
    "ARTEMIS,  MariaXa, true,  2, 2",
    "RESTANTE, PgXa,    false, 1, 1",
    "RESTANTE, PgXa,    true,  1, 1",
    "RESTANTE, MariaXa, false, 1, 1",
    "RESTANTE, MariaXa, true,  1, 1"
  })
  void newTransactionOfABeanLosesItsConnectionAtTheCommit(
      Broker with, String datasource, boolean isDelivered, int rows, int sent) {
    deploy(with);
    String replies = broker.queue(host);
    Relay relay = database(datasource).relay();
    relay.watch(replies);
    ledger.send(
        source, "apart " + (step(datasource, replies) + ";prepared gate").replace(';', '|'));
    ledger.awaitGate("gate");

    // PostgreSQL's driver prepares its commit in one phase, which then has no text.
    relay.loseRequest(
        with == Broker.RESTANTE && datasource.equals("PgXa") ? "" : "COMMIT", isDelivered);
    ledger.open("gate");

    assertBooks(datasource, replies, new Books(rows, sent));
  }

  @ParameterizedTest
  @ValueSource(strings = {"Pg", "PgXa", "Maria", "MariaXa"})
  void commitWithAnUnknownOutcomeIsNoSuccess(String datasource) {
    deploy(Broker.RESTANTE);
    String replies = broker.queue(host);
    Relay relay = database(datasource).relay();
    relay.watch(replies);
    Ledger.Held held = ledger.hold(step(datasource, replies));
    // No probe gets an answer while the database has another id.
    String reverse =
        "UPDATE restante_decision SET installation = reverse(installation) WHERE id = '0'";
    database(datasource).execute(reverse);

    relay.loseRequest(datasource.startsWith("Pg") ? "" : "COMMIT", false);
    String result = held.proceed();
    database(datasource).execute(reverse);

    assertThat(result)
        .contains(datasource.endsWith("Xa") ? "HeuristicMixedException" : "Exception");
    assertBooks(datasource, replies, new Books(0, 0));
  }

  /** Only an exception sorter tells the server that a lost connection is no rollback. */
  @ParameterizedTest
  @CsvSource({"Pg, RollbackException", "PgSorted, HeuristicMixedException"})
  void lostAnswerWithoutXaIsReportedAsWithoutRestante(String datasource, String failure) {
    deploy(Broker.RESTANTE);
    String replies = broker.queue(host);
    String alone = "row %s %s".formatted(datasource, replies);

    for (String steps : List.of(alone, step(datasource, replies))) {
      postgres.relay().watch(replies);
      Ledger.Held held = ledger.hold(steps);
      postgres.relay().loseRequest("", true);

      assertThat(held.proceed()).startsWith("jakarta.transaction." + failure);
    }

    assertBooks(datasource, replies, new Books(2, 1));
  }

  @ParameterizedTest
  @EnumSource
  void nodeDiesAfterTheCommitsOfTwoCopiesOfADatabase(Broker with) {
    deploy(with);
    String replies = broker.queue(host);
    List<Ledger> tenants = List.of(tenant(), tenant());
    for (Ledger tenant : tenants) {
      var unused = tenant.start(step("java:app/Shop", replies) + ";ended gate");
      tenant.awaitGate("gate");
    }

    own.node(0).kill();
    own.startMissing();

    awaitEnds();
    assertThat(ledger.browse(replies)).hasSize(2);
    tenants.forEach(tenant -> tenant.commit("sql java:app/Shop SELECT 1 / COUNT(*) FROM entry"));
  }

  @Test
  void onlyCopiesWithOneIdAreAFinding() {
    deploy(Broker.RESTANTE);
    String replies = broker.queue(host);
    List.of("Pg", "PgXa").forEach(name -> ledger.commit(step(name, replies)));
    List<Ledger> tenants = List.of(tenant(), tenant());
    tenants.forEach(tenant -> tenant.commit(step("java:app/Shop", replies)));

    assertThat(patiently().until(this::copies, found -> !found.isEmpty()))
        .singleElement()
        .asString()
        .contains("java:app/Shop");

    tenants.get(0).commit("sql java:app/Shop DELETE FROM restante_decision WHERE id = '0'");
    patiently().until(this::copies, List::isEmpty);
  }

  @ParameterizedTest
  @CsvSource({
    "RESTANTE, NoTableXa",
    "RESTANTE, MariaXa",
    "ARTEMIS, RestanteDS",
    "RESTANTE, RestanteDS"
  })
  void answerOfRestantesDatabaseIsLostBesideASecondDatasource(Broker with, String second) {
    deploy(with);
    String replies = broker.queue(host);
    // The key shows the application's connection to Restante's database, or else that of the send.
    String key = TestDomain.unique("key");
    toRestante.watch(key);
    ledger.send(
        source,
        "sql %s SELECT '%s';%s%s;prepared gate"
            .formatted(
                second,
                key,
                step("PgXa", replies),
                second.equals("RestanteDS") ? "" : " _AMQ_DUPL_ID=" + key));
    ledger.awaitGate("gate");

    toRestante.loseRequest("COMMIT", true);
    ledger.open("gate");
    broker.awaitEmpty(host, source);
    toRestante.loseRequest(null, false);

    assertBooks("PgXa", replies, new Books(1, 1));
  }

  @ParameterizedTest
  @CsvSource({
    "ARTEMIS,  PgXa,    false",
    "ARTEMIS,  PgXa,    true",
    "RESTANTE, PgXa,    false",
    "RESTANTE, PgXa,    true",
    "RESTANTE, MariaXa, false",
    "RESTANTE, MariaXa, true"
  })
  void serverRecoversTheSecondPhaseOfTwoDatasources(
      Broker with, String datasource, boolean isDelivered) {
    deploy(with);
    String replies = broker.queue(host);
    Relay relay = database(datasource).relay();
    relay.watch(replies);
    ledger.send(source, "sql NoTableXa SELECT 1;" + step(datasource, replies) + ";prepared gate");
    ledger.awaitGate("gate");

    relay.loseRequest(datasource.equals("PgXa") ? "COMMIT PREPARED" : "XA COMMIT", isDelivered);
    ledger.open("gate");

    assertBooks(datasource, replies, new Books(1, 1));
  }

  @Test
  void datasourceThatOnlyReadsDoesNotDecideBesideAnother() {
    deploy(Broker.RESTANTE);
    String replies = broker.queue(host);

    ledger.commit(
        "sql PgXa SET TRANSACTION READ ONLY;sql RestanteDS SELECT 1;send %s x".formatted(replies));

    assertBooks("PgXa", replies, new Books(0, 1));
  }

  /** The step {@code idle} is before the preparation, and {@code work} after it. */
  @ParameterizedTest
  @CsvSource({"Maria, idle", "MariaXa, idle", "RestanteDS, idle", "Maria, work", "MariaXa, work"})
  void messageThatAlwaysLosesItsConnectionBecomesADeadLetter(String datasource, String moment) {
    host = Broker.RESTANTE.on(own);
    RestQueue queue = Ledger.queue(host, Map.of("maxAttempts", 2));
    new Ledger(host, Map.of(queue.name(), 1));

    Ledger.enqueue(
        queue,
        "slow",
        "sql %s SET idle_transaction_timeout = 1;sql %1$s SELECT 1 FROM restante_decision LIMIT 1;%s 1600"
            .formatted(datasource, moment));
    Ledger.enqueue(queue, "healthy", "sql %s SELECT 1".formatted(datasource));

    patiently().until(() -> queue.state("healthy").equals("ACKED"));
    assertThat(queue.state("slow")).isEqualTo("DEAD_LETTERED");
  }

  private void deploy(Broker with) {
    broker = with;
    host = broker.on(own);
    source = broker.queue(host);
    ledger = new Ledger(host, Map.of(source, 4));
  }

  /** Deploys an application whose database is a copy of a template with an id. */
  private Ledger tenant() {
    Ledger tenant =
        new Ledger(
            host, Map.of(), TENANT.formatted(directory.resolve(TestDomain.unique("tenant"))));
    List.of(
            OnH2.ENTRY,
            Ledger.table("h2"),
            "INSERT INTO restante_decision VALUES ('0', 'template', 'database', 0)")
        .forEach(sql -> tenant.commit("sql java:app/Shop " + sql));
    return tenant;
  }

  private List<JsonNode> copies() {
    return host
        .admin()
        .get("/domains/main/overview")
        .expect(200)
        .json()
        .findParents("reason")
        .stream()
        .filter(finding -> finding.path("reason").asText().equals("DUPLICATE_DATABASE_ID"))
        .toList();
  }

  private void assertBooks(String datasource, String replies, Books expected) {
    broker.awaitEmpty(host, source);
    awaitEnds();
    assertThat(new Books(database(datasource).rows(replies).size(), ledger.browse(replies).size()))
        .isEqualTo(expected);
  }

  private static void awaitEnds() {
    patiently()
        .until(
            () ->
                postgres.column("SELECT gid FROM pg_prepared_xacts").isEmpty()
                    && ShopDatabase.column(own::openDatabase, "SELECT 1 FROM prepared_part")
                        .isEmpty());
  }

  /** The text of row and reply is the name of the queue. */
  private static String step(String datasource, String replies) {
    return "row %s %s;send %2$s %2$s".formatted(datasource, replies);
  }

  private static ShopDatabase database(String datasource) {
    return datasource.startsWith("Pg") ? postgres : mariadb;
  }
}
