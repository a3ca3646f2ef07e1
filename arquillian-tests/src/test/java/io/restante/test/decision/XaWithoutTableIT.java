package io.restante.test.decision;

import static io.restante.test.jms.Application.patiently;
import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.failover.Relay;
import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.OnOwnServer;
import io.restante.test.harness.OwnServer;
import io.restante.test.harness.ServerLog;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The commit of {@code RestanteDS} decides for the XA resources beside it, also in each fault. */
@OnOwnServer
@Tag("system")
class XaWithoutTableIT {
  private static final String WAITING_SCANS =
      "SELECT query_id FROM information_schema.processlist WHERE info LIKE 'SELECT xid,actionuid%' AND time > 1";
  private static final int PER_DATASOURCE = 3;

  @TempDir private static Path directory;
  private static Relay toRestante;
  private static OwnServer own;
  private static ShopDatabase postgres;
  private static ShopDatabase mariadb;
  private static XaBooks books;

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
    mariadb = ShopDatabase.mariadb(directory.resolve("mariadb"));
    books = new XaBooks(own, postgres, mariadb, own::openDatabase);
  }

  @AfterAll
  static void stop() throws IOException {
    own.close();
    toRestante.close();
    postgres.close();
    mariadb.close();
  }

  @AfterEach
  void repair() {
    List.of(toRestante, postgres.relay(), mariadb.relay()).forEach(relay -> relay.endHeld(false));
    own.startMissing();
    books.awaitConnections();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void connectionIsLostAtTheCommit(boolean isDelivered) {
    holdCommits(isDelivered);

    toRestante.endHeld(false);

    books.assertStored(isDelivered);
    books.assertReported(isDelivered);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void databaseOfRestanteDiesAtTheCommit(boolean isDelivered) {
    holdCommits(isDelivered);
    ServerLog log = ServerLog.fromNow(own);

    own.database().kill();
    toRestante.endHeld(false);
    awaitLine(log, "outcome of a commit");
    own.startMissing();

    books.assertStored(isDelivered);
    books.assertReported(isDelivered);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void nodeDiesAtTheCommit(boolean isDelivered) {
    holdCommits(isDelivered);

    own.node(0).kill();
    toRestante.endHeld(false);
    own.startMissing();

    books.assertStored(isDelivered);
  }

  @Test
  void commitOfADeadNodeArrivesAfterItsRecoveryHasBegun() {
    holdCommits(false);
    own.node(0).kill();
    own.startMissing();
    Set<String> scans = new HashSet<>();
    patiently()
        .until(
            () -> {
              scans.addAll(ShopDatabase.column(own::openDatabase, WAITING_SCANS));
              return scans.size() > 1;
            });

    toRestante.endHeld(true);

    books.assertStored(true);
  }

  @Test
  void nodeDiesWhileItProbes() {
    holdCommits(true);
    ServerLog log = ServerLog.fromNow(own);
    toRestante.setRefusing(true);
    awaitLine(log, "outcome of a commit");

    own.node(0).kill();
    toRestante.setRefusing(false);
    own.startMissing();

    books.assertStored(true);
  }

  @ParameterizedTest
  @ValueSource(strings = {"PgXa", "MariaXa"})
  void databaseOfTheApplicationDiesInTheSecondPhase(String datasource) {
    ShopDatabase database = datasource.equals("PgXa") ? postgres : mariadb;
    books.commitUntil(database.relay(), "COMMIT", false, PER_DATASOURCE);

    database.killDuring(() -> database.relay().endHeld(false));

    books.assertStored(true);
    books.assertReported(true);
  }

  /** While the old session lasts, MariaDB answers each other one that it knows no such branch. */
  @Test
  void mariaDbKeepsTheSessionOfALostSecondPhase() {
    books.commitUntil(mariadb.relay(), "XA COMMIT", false, PER_DATASOURCE);
    String attempts =
        "SELECT variable_value FROM information_schema.global_status WHERE variable_name = 'COM_XA_COMMIT'";
    long before = Long.parseLong(mariadb.column(attempts).get(0));

    mariadb.relay().abandonHeld();
    patiently()
        .until(() -> Long.parseLong(mariadb.column(attempts).get(0)) > before + 4 * PER_DATASOURCE);
    mariadb.relay().endHeld(false);

    books.assertStored(true);
    books.assertReported(true);
  }

  @Test
  void answerToThePreparationOfMariaDbIsLost() {
    String name = TestDomain.unique("row");
    mariadb.relay().watch(name);
    Ledger.Held held = books.ledger().hold("row MariaXa %s;inbox %1$s".formatted(name));

    mariadb.relay().loseRequest("XA PREPARE", true);

    assertThat(held.proceed()).contains("RollbackException");
    patiently().until(() -> mariadb.column("XA RECOVER").isEmpty());
    assertThat(mariadb.rows(name)).isEmpty();
  }

  @Test
  void caughtErrorOfPostgresFailsTheCommit() {
    String name = TestDomain.unique("row");

    String result =
        books.ledger().run("row PgXa %s;inbox %1$s;caught PgXa SELECT 1 / 0".formatted(name));

    assertThat(result).contains("RollbackException", "may have caught an SQL error");
    books.ledger().commit("row PgXa %s;inbox %1$s".formatted(name));
    assertThat(postgres.rows(name)).hasSize(1);
  }

  @Test
  void serverDeletesTheRowOfAnEndedCommit() {
    String rows = "SELECT COUNT(*) FROM xa_commit WHERE transactionManagerID IS NOT NULL";
    patiently().until(() -> own.queryNumber(rows) == 0);
    String name = TestDomain.unique("row");
    toRestante.watch(name);
    Ledger.Held held = books.ledger().hold("row PgXa %s;inbox %1$s".formatted(name));
    toRestante.holdRequests("COMMIT", true);
    books.ledger().open(held.gate());
    patiently().until(() -> own.queryNumber(rows) == 1);
    toRestante.endHeld(false);

    assertThat(held.result().join()).isEqualTo(Ledger.COMMITTED);
    patiently().until(() -> own.queryNumber(rows) == 0);
  }

  @Test
  void lostCommitOfRestanteDsAloneIsNoSuccess() {
    String name = TestDomain.unique("row");
    toRestante.watch(name);
    Ledger.Held held = books.ledger().hold("inbox " + name);

    toRestante.loseRequest("COMMIT", false);

    assertThat(held.proceed()).contains("HeuristicMixedException");
  }

  @Test
  void applicationMayChangeItsSchemaOrOnlyReadOnRestanteDs() {
    String name = TestDomain.unique("row");

    books
        .ledger()
        .commit("sql RestanteDS USE information_schema;row PgXa %s;inbox %1$s".formatted(name));
    books
        .ledger()
        .commit(
            "sql RestanteDS SET TRANSACTION READ ONLY;sql RestanteDS SELECT 1 FROM node;row PgXa %s;find %1$s"
                .formatted(name));

    assertThat(postgres.rows(name)).hasSize(2);
  }

  @Test
  void commitBesideAnXaDatabaseFailsWhileAnotherNodeHasTheSameIdentifier() {
    String name = TestDomain.unique("row");
    InboxShop.addQueue(Host.of(own, 0), name);
    own.executeBesideTheNodes(
        "INSERT INTO node (name, instance, version_instance, schema_version, encryption_key, seen_at, node_identifier)"
            + " SELECT 'twin', 'i', 'i', schema_version, encryption_key, seen_at + INTERVAL 1 HOUR, node_identifier FROM node");
    try {
      patiently()
          .until(
              () -> books.ledger().run("sql PgXa SELECT 1;inbox " + TestDomain.unique("id")),
              result ->
                  result.contains("RollbackException") && result.contains("jboss.tx.node.id"));
      books.ledger().commit("artemis %s;inbox %1$s".formatted(name));
    } finally {
      own.executeBesideTheNodes("DELETE FROM node WHERE name = 'twin'");
    }

    patiently()
        .untilAsserted(() -> books.ledger().commit("row PgXa %s;inbox %1$s-2".formatted(name)));
    assertThat(postgres.rows(name)).hasSize(1);
  }

  private static void holdCommits(boolean isDelivered) {
    books.commitUntil(toRestante, "COMMIT", isDelivered, XaBooks.transactions());
  }

  private static void awaitLine(ServerLog log, String text) {
    patiently().until(() -> log.lines().stream().anyMatch(line -> line.contains(text)));
  }
}
