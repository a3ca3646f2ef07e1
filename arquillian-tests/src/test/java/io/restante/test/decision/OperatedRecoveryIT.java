package io.restante.test.decision;

import static io.restante.test.jms.Application.patiently;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.OnOwnServer;
import io.restante.test.harness.OwnServer;
import io.restante.test.harness.Reply;
import io.restante.test.queue.RestQueue;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * What operators do about the database of an application: a restore, a move, an outage, a decision.
 */
@OnOwnServer
@Tag("system")
class OperatedRecoveryIT {
  @TempDir private static Path directory;
  private static OwnServer own;
  private static ShopDatabase postgres;
  private static ShopDatabase mariadb;
  private static Host lasting;

  private final Host host = Host.of(own, 0);
  private final RestQueue replies = Ledger.queue(host, Map.of());
  private final String text = TestDomain.unique("t");

  @BeforeAll
  static void start() throws IOException {
    own = OwnServer.builder().start();
    postgres = ShopDatabase.postgres(false);
    postgres.execute(Ledger.table("postgresql"));
    mariadb = ShopDatabase.mariadb(directory);
    mariadb.execute(Ledger.table("mariadb"));
    lasting = Host.of(own, 0);
    List.of("Pg", "PgXa").forEach(name -> postgres.addTo(lasting, name));
  }

  @AfterAll
  static void stop() throws IOException {
    own.close();
    postgres.close();
    mariadb.close();
  }

  @AfterEach
  void undeploy() {
    postgres.setReachable(true);
    own.startMissing();
    prepared().forEach(id -> end(id, "abort"));
    host.close();
  }

  /** An old copy lacks the marker of the commit. A fresh one has it, and another name. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void copyOfTheDatabaseDoesNotAnswerForTheOriginal(boolean isFresh) {
    Ledger ledger = new Ledger(host, Map.of());
    ledger.commit(Ledger.step("Pg", replies, "before"));
    String copy =
        "INSERT INTO copy.restante_decision SELECT * FROM restante_decision ON CONFLICT DO NOTHING";
    postgres.execute(
        "DROP SCHEMA IF EXISTS copy CASCADE; CREATE SCHEMA copy;"
            + " CREATE TABLE copy.restante_decision (LIKE restante_decision INCLUDING ALL); "
            + copy);
    postgres.addTo(lasting, "MovedXa");
    CompletableFuture<String> result =
        ledger.start(Ledger.step("MovedXa", replies, text) + ";prepared open;ended gate");
    ledger.awaitGate("open");
    if (isFresh) {
      postgres.execute(copy);
    } else {
      // As for a copy with the same name on another server, only the marker tells them apart.
      ShopDatabase.column(
          own::openDatabase,
          "UPDATE prepared_part SET origin = JSON_REPLACE(origin, '$[6]', NULL) WHERE part = 0");
    }
    ledger.open("open");
    ledger.awaitGate("gate");
    postgres.setReachable(false);
    ledger.open("gate");
    assertThat(result.join()).isEqualTo(Ledger.COMMITTED);

    lasting.remove("MovedXa.jar");
    lasting.datasource("MovedXa", postgres.login().url() + "?currentSchema=copy", "shop", "unused");
    postgres.setReachable(true);
    patiently().until(() -> prepared().isEmpty() || host.commits().toString().contains("a copy"));
    lasting.remove("MovedXa.jar");
    postgres.addTo(lasting, "MovedXa");

    patiently().until(() -> prepared().isEmpty());
    assertThat(Ledger.take(replies)).containsExactly("before", text);
    lasting.remove("MovedXa.jar");
  }

  @ParameterizedTest
  @CsvSource({"'', abort, finish, is committed, 1", ";fail, finish, abort, is rolled back, 0"})
  void probeRefusesAnEndAgainstTheDecision(
      String last, String wrong, String right, String reason, int sent) {
    Ledger ledger = new Ledger(host, Map.of());
    CompletableFuture<String> result =
        ledger.start(Ledger.step("Pg", replies, text) + ";prepared open;ended gate" + last);
    try {
      ledger.awaitGate("open");
      String id = prepared().get(0);
      assertThat(end(id, right + "?probe=true").expect(409).text()).contains("still open");
      ledger.open("open");
      ledger.awaitGate("gate");

      assertThat(end(id, wrong + "?probe=true").expect(409).text()).contains(reason);
      end(id, right + "?probe=true").expect(204);
      end(id, right + "?probe=true").expect(404);
    } finally {
      List.of("open", "gate").forEach(ledger::open);
      result.join();
    }
    assertThat(Ledger.take(replies)).isEqualTo(postgres.rows(text)).hasSize(sent);
  }

  /** A kill leaves what a dump would have: prepared commits without their decisions. */
  @Test
  void restoreLeavesOnlyTheCommitsWhoseDecisionsMayBeDeletedToTheOperator() {
    mariadb.addTo(host, "Maria");
    host.datasource(
        "SameSchema",
        own.database().jdbcUrl().replaceFirst("[?].*", ""),
        own.database().user(),
        own.database().password());
    RestQueue source = Ledger.queue(host, Map.of());
    Ledger ledger = new Ledger(host, Map.of(source.name(), 4));
    String topic = "/domains/main/topics/" + text;
    for (String name : List.of("RestanteDS", "SameSchema", "Maria", "Pg")) {
      Ledger.enqueue(
          source, name, "sql %s SELECT 1;send %s x;prepared %1$s".formatted(name, topic));
      ledger.awaitGate(name);
    }

    JsonNode restored = host.admin().post("/admin/restored", Map.of()).expect(200).json();
    own.node(0).kill();
    // As an hour later, when the old rows are deleted.
    postgres.execute("DELETE FROM restante_decision WHERE id <> '0'");
    own.startMissing();

    for (String name : List.of("RestanteDS", "SameSchema", "Maria")) {
      ledger.open(name);
      patiently().until(() -> source.state(name).equals("ACKED"));
    }
    assertThat(restored.path("preparedCommits").asInt()).isEqualTo(2);
    JsonNode left = patiently().until(host::commits, all -> all.size() == 1).get(0);
    assertThat(left.findValuesAsText("address")).containsExactlyInAnyOrder(source.path(), topic);
    assertThat(left.findValuesAsText("messageId")).hasSize(2).contains("Pg");
    ledger.open("Pg");
    end(left.required("id").asText(), "abort?probe=true").expect(204);
    Ledger.awaitEmpty(source);
  }

  @ParameterizedTest
  @CsvSource({"Pg, 4", "PgXa, 1"})
  void beanPausesWhileItsDatabaseIsDown(String datasource, int slots) {
    RestQueue source = Ledger.queue(host, Map.of("maxAttempts", 1));
    RestQueue other = Ledger.queue(host, Map.of("maxAttempts", 1));
    new Ledger(host, Map.of(source.name(), slots, other.name(), 1));
    List<String> texts = IntStream.range(0, 20).mapToObj(i -> text + i).toList();

    postgres.killDuring(
        () -> {
          Ledger.enqueue(source, texts, each -> Ledger.step(datasource, replies, each));
          JsonNode bean =
              patiently()
                  .until(
                      () -> host.bean(source.name()),
                      state -> state.has("lastError") && state.path("slotsInUse").asInt() == 0);
          assertThat(bean.path("lastError").asText())
              .contains("pauses", datasource + " is unavailable");
          Ledger.enqueue(other, "bad", "unknown step");
          patiently().until(() -> other.state("bad").equals("DEAD_LETTERED"));
          patiently()
              .during(Duration.ofSeconds(3))
              .until(() -> host.bean(source.name()).equals(bean));
        });

    Ledger.awaitEmpty(source);
    assertThat(postgres.rows(text)).containsExactlyInAnyOrderElementsOf(texts);
    assertThat(Ledger.take(replies)).containsExactlyInAnyOrderElementsOf(texts);
    Ledger.enqueue(source, "bad", "sql " + datasource + " SELECT 1 / 0");
    patiently().until(() -> source.state("bad").equals("DEAD_LETTERED"));
  }

  /** A cut is a restart that no delivery has seen. */
  @ParameterizedTest
  @CsvSource({
    "Pg,      sql,    restart",
    "Pg,      sql,    cut",
    "Pg,      hidden, cut",
    "PgXa,    sql,    cut",
    "Maria,   sql,    cut",
    "MariaXa, sql,    cut"
  })
  void deadConnectionsOfAPoolCostNoAttempt(String kind, String step, String fault) {
    String datasource = "Unchecked" + step + fault + kind;
    boolean isPostgres = kind.startsWith("Pg");
    ShopDatabase database = isPostgres ? postgres : mariadb;
    database.addTo(lasting, datasource);
    RestQueue source = Ledger.queue(host, Map.of("maxAttempts", 1));
    Ledger ledger = new Ledger(host, Map.of(source.name(), 2));
    String use = "sql " + datasource + " SELECT 1";
    Ledger.enqueue(source, "first", use);
    Ledger.awaitEmpty(source);
    // The pool gets more connections than the MDB has sessions.
    Stream.generate(() -> ledger.hold(use + ";send " + TestDomain.unique("q") + " x"))
        .limit(5)
        .toList()
        .forEach(Ledger.Held::commit);
    List<String> texts = IntStream.range(0, 6).mapToObj(i -> text + i).toList();
    Runnable send =
        () ->
            Ledger.enqueue(
                source,
                texts,
                each ->
                    "%s %s SELECT 1;%s"
                        .formatted(step, datasource, Ledger.step(datasource, replies, each)));

    if (fault.equals("restart")) {
      database.killDuring(
          () -> {
            send.run();
            patiently().until(() -> host.bean(source.name()).toString().contains("pauses"));
          });
    } else {
      database.relay().cut();
      send.run();
    }

    patiently()
        .until(
            () -> texts.stream().allMatch(id -> source.state(id).matches("ACKED|DEAD_LETTERED")));
    assertThat(texts.stream().map(source::state))
        .as("%s", host.bean(source.name()))
        .containsOnly("ACKED");
    assertThat(database.rows(text)).containsExactlyInAnyOrderElementsOf(texts);
    assertThat(Ledger.take(replies)).containsExactlyInAnyOrderElementsOf(texts);
    CompletableFuture<String> bystander =
        ledger.start(
            "row %s by%s;open gate;row %1$s by%2$s;send %s x"
                .formatted(datasource, text, replies.name()));
    ledger.awaitGate("gate");
    String kill =
        isPostgres ? "SELECT pg_terminate_backend(pg_backend_pid())" : "KILL CONNECTION_ID()";
    Ledger.enqueue(source, "poison", "sql " + datasource + " " + kill);
    patiently().until(() -> source.state("poison").equals("DEAD_LETTERED"));
    ledger.open("gate");
    assertThat(bystander.join()).isEqualTo(Ledger.COMMITTED);
    assertThat(database.rows("by" + text)).hasSize(2);
    Ledger.enqueue(source, "last", use);
    patiently().until(() -> source.state("last").equals("ACKED"));
  }

  private Reply end(String id, String how) {
    return host.admin().post("/admin/commits/" + id + "/" + how, null);
  }

  private static List<String> prepared() {
    return ShopDatabase.column(
        own::openDatabase,
        "SELECT CONCAT(LPAD(millis, 14, '0'), LOWER(LPAD(HEX(nonce), 16, '0'))) FROM prepared_part WHERE part = 0");
  }
}
