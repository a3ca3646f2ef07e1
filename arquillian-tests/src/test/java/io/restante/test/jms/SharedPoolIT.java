package io.restante.test.jms;

import static io.restante.test.jms.Application.patiently;
import static io.restante.test.jms.Guest.COMMITTED;
import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.FaultServer;
import io.restante.test.harness.Hold;
import io.restante.test.harness.Management;
import io.restante.test.harness.OnFaultServer;
import io.restante.test.harness.OwnServer;
import io.restante.test.jms.portable.ApartOnArtemis;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.jboss.dmr.ModelNode;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The pool takes no connection away from the transaction that has it. */
@OnFaultServer
class SharedPoolIT {
  private static final String RULES =
      """
      RULE hold a flush that has chosen an idle connection
      CLASS org.jboss.jca.core.connectionmanager.pool.mcp.SemaphoreConcurrentLinkedDequeManagedConnectionPool
      METHOD flush
      AT INVOKE ConcurrentLinkedDeque.remove ALL
      IF flag("%1$s")
      DO %2$s
      ENDRULE
      RULE release the flush
      CLASS io.restante.test.jms.scripted.Gates
      METHOD open
      IF $1.equals("%1$s")
      DO signalWake("%1$s")
      ENDRULE
      """;

  private final OwnServer own = FaultServer.running();

  /** The rule would hold the flush with which another class begins. */
  @AfterEach
  void removeRules() {
    FaultServer.rules().removeAll();
  }

  @Test
  void brokenConnectionFailsNoOtherTransaction(@TempDir Path directory) {
    String flush = TestDomain.unique("flush");
    Hold hold = new Hold(directory);
    try (Management management = own.management(0);
        Guest guest = new Guest(management, own.rootUri(0), ApartOnArtemis.class)) {
      management.execute(onPool("flush-idle-connection-in-pool", "RestanteDS"));
      assertThat(transactionsAround(guest, () -> {})).containsOnly(COMMITTED);
      FaultServer.rules().add(RULES.formatted(flush, hold.until(flush)));

      CompletableFuture<String> broken = guest.start(flush, "row", "sql:KILL CONNECTION_ID()");
      patiently().until(() -> broken.isDone() || hold.threads() > 0);

      assertThat(
              transactionsAround(
                  guest,
                  () -> {
                    guest.open(flush);
                    assertThat(broken.join()).doesNotEndWith(COMMITTED);
                  }))
          .containsOnly(COMMITTED);
    }
  }

  /** Such a check has the same race, and then gives one connection to two transactions. */
  @ParameterizedTest
  @ValueSource(strings = {"RestanteDS", "RestanteOwnDS"})
  void noConnectionIsCheckedInTheBackground(String pool) {
    try (Management management = own.management(0)) {
      ModelNode settings = management.execute(onPool("read-resource", pool));

      assertThat(settings.get("background-validation").asBoolean(false)).isFalse();
      assertThat(settings.get("validate-on-match").asBoolean()).isTrue();
    }
  }

  /** Returns the outcomes of four transactions that hold their connections during an event. */
  private static List<String> transactionsAround(Guest guest, Runnable event) {
    List<String> texts = Stream.generate(() -> TestDomain.unique("pool")).limit(4).toList();
    CompletableFuture<List<String>> outcomes =
        guest.startAll(texts.stream().map(text -> text + "|row|gate|catalog").toList());
    texts.forEach(guest::awaitGate);
    event.run();
    texts.forEach(guest::open);
    return outcomes.join();
  }

  private static ModelNode onPool(String operation, String pool) {
    return Management.operation(operation, "subsystem", "datasources", "data-source", pool);
  }
}
