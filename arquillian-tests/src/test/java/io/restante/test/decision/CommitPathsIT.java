package io.restante.test.decision;

import static io.restante.test.jms.Application.patiently;
import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.Metrics;
import io.restante.test.harness.TestServer;
import io.restante.test.queue.RestQueue;
import io.restante.test.start.Timers;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which path a transaction takes, and what it learns if its datasource cannot decide. */
@Tag("slow")
class CommitPathsIT extends OnH2 {
  private RestQueue replies;

  @BeforeEach
  void createQueue() {
    replies = Ledger.queue(host, Map.of());
  }

  @Test
  void missingTableIsNamedAndIsUsedAsSoonAsItExists() {
    withoutTable("Late");

    assertThat(ledger.run(Ledger.step("Late", replies, "first")))
        .contains(
            "datasources/Late",
            "restante_decision",
            "not found",
            "restantectl decision-table",
            "restante.jms.create-decision-table");
    ledger.commit("sql Late " + Ledger.table("h2"));
    ledger.commit(Ledger.step("Late", replies, "second"));

    assertReplies("second");
  }

  @ParameterizedTest
  @ValueSource(strings = {"SELECT", "INSERT", "UPDATE", "DELETE"})
  void missingRightIsNamed(String right) {
    String url = withTable("Owner" + right);
    Stream.of(
            "CREATE USER clerk PASSWORD 'x'",
            "GRANT ALL ON entry, restante_decision TO clerk",
            "REVOKE " + right + " ON restante_decision FROM clerk")
        .forEach(sql -> ledger.commit("sql Owner" + right + " " + sql));
    host.datasource("Clerk" + right, url, "clerk", "x");

    assertThat(ledger.run(Ledger.step("Clerk" + right, replies, "x")))
        .contains("restante_decision", "Not enough rights");
    assertReplies();
  }

  @Test
  void poolOfOneConnectionIsEnough() {
    String url = withTable("Wide");
    host.datasource("NarrowXa", new Host.Login(url, "sa", "sa"), true, 1);
    double before = commits("OWN_DATASOURCE");

    ledger.commit(Ledger.step("NarrowXa", replies, "x"));

    assertReplies("x");
    assertThat(commits("OWN_DATASOURCE")).isEqualTo(before + 1);
  }

  @Test
  void markerIsRenewedWhileNoCommitComes() {
    withTable("Idle");
    ledger.commit(Ledger.step("Idle", replies, "x"));
    String hasSecondMarker =
        "sql Idle SELECT 1 / (COUNT(*) - 1) FROM restante_decision WHERE outcome = 'aborted'";
    assertThat(ledger.run(hasSecondMarker)).contains("Division by zero");

    TestServer.advanceClock(Duration.ofSeconds(30));
    Timers.trigger("delete old decisions");

    patiently().untilAsserted(() -> ledger.commit(hasSecondMarker));
  }

  @Test
  void connectionOfAnotherUserDoesNotDecide() {
    String url = withTable("Usual");
    ledger.commit("sql Usual CREATE USER guest PASSWORD 'other'");
    host.datasource("Other", url, "sa", "sa");

    assertThat(ledger.run("user Other guest;send %s x".formatted(replies.name())))
        .contains("configured user");
  }

  @Test
  void datasourcesOfTwoApplicationsMayHaveOneName() {
    String name = "java:app/jdbc/shop";
    double before = commits("OWN_DATASOURCE");
    for (String text : List.of("first", "second")) {
      Ledger own =
          new Ledger(
              host,
              Map.of(),
              "<data-source><name>%s</name><class-name>org.h2.jdbcx.JdbcDataSource</class-name><url>jdbc:h2:mem:%s</url></data-source>"
                  .formatted(name, TestDomain.unique(text)));
      own.commit("sql %s %s\nsql %1$s %s".formatted(name, ENTRY, Ledger.table("h2")));

      own.hold(Ledger.step(name, replies, "aborted")).abort();
      own.commit(Ledger.step(name, replies, text));

      assertReplies(text);
    }
    assertThat(commits("OWN_DATASOURCE")).isEqualTo(before + 4);
  }

  @Test
  void eachBeanShowsThePathOfItsLastCommit() {
    RestQueue source = Ledger.queue(host, Map.of());
    new Ledger(host, Map.of(source.name(), 4));
    String publish = "send /domains/main/topics/" + TestDomain.unique("t") + " x";

    assertPath(source, "row Shop x", "OWN_DATASOURCE");
    assertPath(source, "send " + replies.name() + " x", "RESTANTE_DS");
    assertPath(source, "sql RestanteDS SELECT 1;" + publish, "RESTANTE_DS_PREPARED");
    assertPath(source, publish + " JMSXGroupID=k", "RESTANTE_DS");
  }

  @Test
  void beanWithOneSlotKeepsItsOrderAcrossPaths() {
    RestQueue source = Ledger.queue(host, Map.of());
    withTable("OrderedXa");
    List<String> texts = IntStream.range(0, 100).mapToObj(Integer::toString).toList();
    List<String> rows = List.of("row Shop x;", "row Shop x;", "", "row OrderedXa x;");
    Ledger.enqueue(
        source,
        texts,
        text -> rows.get(Integer.parseInt(text) % 4) + "send " + replies.name() + " " + text);

    new Ledger(host, Map.of(source.name(), 1));

    assertReplies(texts.toArray(String[]::new));
  }

  /** The messages wait before the MDB starts, so one receive leases all of them. */
  @ParameterizedTest
  @ValueSource(strings = {"row Shop x;", ""})
  void hangingDeliveryDoesNotHoldBackTheOthersOfItsBatchInAChain(String row) {
    RestQueue source = Ledger.queue(host, Map.of());
    RestQueue next = Ledger.queue(host, Map.of());
    Ledger.enqueue(source, "hanging", "open hanging");
    // The next MDB runs the sent text, and "as" is a step without an effect.
    Ledger.enqueue(
        source, List.of("1", "2", "3", "4", "5"), id -> row + "send " + next.name() + " as");

    Ledger chain = new Ledger(host, Map.of(source.name(), 8, next.name(), 1));

    chain.awaitGate("hanging");
    patiently().until(() -> source.counter("storedMessages") == 1);
    patiently().until(() -> host.bean(next.name()).hasNonNull("lastCommit"));
    Ledger.awaitEmpty(next);
    chain.open("hanging");
    Ledger.awaitEmpty(source);
  }

  @Test
  void commitThatAlwaysFailsMakesADeadLetter() {
    RestQueue source = Ledger.queue(host, Map.of("maxAttempts", 3));
    new Ledger(host, Map.of(source.name(), 1));

    Ledger.enqueue(source, "bad", Ledger.step("Shop", replies, "bad") + ";fail");
    Ledger.enqueue(source, "good", Ledger.step("Shop", replies, "good"));

    assertReplies("good");
    assertThat(source.state("bad")).isEqualTo("DEAD_LETTERED");
  }

  private void assertPath(RestQueue source, String steps, String path) {
    Ledger.enqueue(source, TestDomain.unique("m"), steps);
    patiently()
        .atMost(Duration.ofSeconds(30))
        .untilAsserted(
            () ->
                assertThat(host.bean(source.name()).toString())
                    .contains("\"lastCommit\":\"" + path + "\""));
    Ledger.awaitEmpty(source);
  }

  private void assertReplies(String... texts) {
    patiently()
        .atMost(Duration.ofSeconds(30))
        .until(() -> replies.counter("storedMessages") >= texts.length);
    assertThat(Ledger.take(replies)).containsExactly(texts);
  }

  private static double commits(String path) {
    return Metrics.all(TestServer.process())
        .lines()
        .filter(
            line ->
                line.startsWith("restante_application_commits_total")
                    && line.contains('"' + path + '"'))
        .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' '))))
        .sum();
  }
}
