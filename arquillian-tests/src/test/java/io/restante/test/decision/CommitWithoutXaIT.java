package io.restante.test.decision;

import static io.restante.test.jms.Application.patiently;
import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.failover.Relay;
import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.FaultServer;
import io.restante.test.harness.OnFaultServer;
import io.restante.test.harness.OwnServer;
import io.restante.test.queue.RestQueue;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A row in the application's own database, an acknowledgement and a send happen together and once,
 * without XA. {@link DecisionFaultsIT} has more datasources and faults, and a second node.
 */
@OnFaultServer
@Isolated
@Tag("system")
class CommitWithoutXaIT {
  private static final List<String> DATASOURCES = List.of("Pg", "Maria");

  @TempDir private static Path directory;
  private static ShopDatabase postgres;
  private static ShopDatabase mariadb;
  private static Host lasting;

  private final OwnServer own = FaultServer.running();
  @AutoClose private final Host host = Host.of(own, 0);
  private final RestQueue replies = Ledger.queue(host, Map.of());
  private final String prefix = TestDomain.unique("t");

  @BeforeAll
  static void addDatasources() throws IOException {
    postgres = ShopDatabase.postgres(false);
    postgres.execute(Ledger.table("postgresql"));
    mariadb = ShopDatabase.mariadb(directory);
    mariadb.execute(Ledger.table("mariadb"));
    lasting = Host.of(FaultServer.running(), 0);
    DATASOURCES.forEach(name -> database(name).addTo(lasting, name));
  }

  @AfterAll
  static void removeDatasources() throws IOException {
    lasting.close();
    postgres.close();
    mariadb.close();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void commitWithoutAnAnswerHappensOnce(boolean reachesTheDatabase) {
    RestQueue source = Ledger.queue(host, Map.of("maxAttempts", 1));
    Ledger ledger = new Ledger(host, Map.of(source.name(), 1));
    List<String> texts = DATASOURCES.stream().map(datasource -> prefix + datasource).toList();
    for (String datasource : DATASOURCES) {
      String text = prefix + datasource;
      Relay relay = database(datasource).relay();
      relay.watch(text);
      Ledger.enqueue(source, text, Ledger.step(datasource, replies, text) + ";prepared " + text);
      ledger.awaitGate(text);

      // PostgreSQL's driver prepares its commit, which then has no text.
      relay.loseRequest(datasource.equals("Pg") ? "" : "COMMIT", reachesTheDatabase);
      ledger.open(text);

      patiently().until(() -> source.state(text).equals("ACKED"));
    }

    assertOneRowAndOneReply(texts);
  }

  @Test
  void killBeforeOrAfterTheApplicationsCommitLosesAndRepeatsNothing() {
    RestQueue source = Ledger.queue(host, Map.of("maxLeaseSeconds", 8));
    Ledger doomed = new Ledger(host, Map.of());
    List<String> texts = new ArrayList<>();
    for (String datasource : DATASOURCES) {
      for (String moment : List.of("open", "prepared", "ended")) {
        String text = prefix + datasource + moment;
        texts.add(text);
        Ledger.enqueue(source, text, Ledger.step(datasource, replies, text));
        var unused = doomed.start("handle %s;%s %s".formatted(source.name(), moment, text));
        doomed.awaitGate(text);
      }
    }
    assertThat(rows()).containsExactlyInAnyOrder(prefix + "Pgended", prefix + "Mariaended");

    own.node(0).kill();
    own.startMissing();
    new Ledger(host, Map.of(source.name(), 4));

    Ledger.awaitEmpty(source);
    assertOneRowAndOneReply(texts);
  }

  private void assertOneRowAndOneReply(List<String> texts) {
    patiently().until(() -> replies.counter("storedMessages") >= texts.size());
    assertThat(rows()).containsExactlyInAnyOrderElementsOf(texts);
    assertThat(Ledger.take(replies)).containsExactlyInAnyOrderElementsOf(texts);
    assertThat(host.commits()).isEmpty();
  }

  private List<String> rows() {
    return Stream.of(postgres, mariadb).flatMap(each -> each.rows(prefix).stream()).toList();
  }

  private static ShopDatabase database(String datasource) {
    return datasource.equals("Pg") ? postgres : mariadb;
  }
}
