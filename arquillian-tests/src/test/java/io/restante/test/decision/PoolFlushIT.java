package io.restante.test.decision;

import static io.restante.test.jms.Application.patiently;
import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.FaultServer;
import io.restante.test.harness.Hold;
import io.restante.test.harness.Management;
import io.restante.test.harness.OnFaultServer;
import io.restante.test.harness.Reply;
import io.restante.test.queue.RestQueue;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * WildFly's pool enlists no connection that it is going to close, so each statement on it would
 * commit by itself. No transaction may get such a connection.
 */
@OnFaultServer
@Tag("system")
class PoolFlushIT {
  /** Holds a thread with a flag between its taking of a connection and the enlistment. */
  private static final String HOLD_BEFORE_ENLISTMENT =
      """
      RULE hold before the enlistment
      CLASS org.jboss.jca.core.connectionmanager.listener.TxConnectionListener
      METHOD enlist
      AT ENTRY
      IF clear("%1$s" + Thread.currentThread().getName())
      DO %2$s
      ENDRULE
      RULE release the enlistment
      CLASS io.restante.test.jms.scripted.Gates
      METHOD open
      IF $1.equals("%1$s")
      DO signalWake("%1$s")
      ENDRULE
      """;

  private static final String FLAG_BEHIND_GATE =
      """
      RULE flag the transaction of the application
      CLASS io.restante.test.jms.scripted.Gates
      METHOD pass
      IF $1.equals("first%1$s")
      DO flag("%1$s" + Thread.currentThread().getName())
      ENDRULE
      """;

  private static final String FLAG_AND_FAIL_BATCH =
      """
      RULE flag the first batch of a queue
      CLASS io.restante.engine.command.CommandTransaction
      METHOD run
      IF Thread.currentThread().getName().startsWith("restante-pipeline-queue") AND flag("%1$s")
      DO flag("%1$s" + Thread.currentThread().getName())
      ENDRULE
      RULE fail a batch behind its writes
      CLASS io.restante.engine.command.CommandTransaction
      METHOD ensureFlush
      IF Thread.currentThread().getName().startsWith("restante-pipeline-queue")
      DO throw new java.lang.IllegalStateException("injected")
      ENDRULE
      """;

  @AutoClose private static ShopDatabase postgres;

  private final String text = TestDomain.unique("t");
  private final Host host = Host.of(FaultServer.running(), 0);

  @BeforeAll
  static void start() throws IOException {
    postgres = ShopDatabase.postgres(false);
    postgres.execute(Ledger.table("postgresql"));
  }

  @AfterEach
  void undeploy() {
    FaultServer.rules().removeAll();
    host.close();
  }

  @Test
  void flushAfterALostConnectionLeavesOtherTransactionsAtomic(@TempDir Path directory) {
    postgres.addTo(host, "Shop");
    RestQueue source = Ledger.queue(host, Map.of("maxAttempts", 1));
    Ledger ledger = new Ledger(host, Map.of(source.name(), 1));
    Hold hold = new Hold(directory);
    FaultServer.rules()
        .add((FLAG_BEHIND_GATE + HOLD_BEFORE_ENLISTMENT).formatted(text, hold.until(text)));
    ledger.open("first" + text);
    CompletableFuture<String> bystander =
        ledger.start("open first%1$s;row Shop %1$s;fail".formatted(text));
    hold.awaitThreads(1);

    Ledger.enqueue(source, "poison", "sql Shop SELECT pg_terminate_backend(pg_backend_pid())");
    patiently().until(() -> source.state("poison").equals("DEAD_LETTERED"));
    ledger.open(text);

    assertThat(bystander.join()).contains("RollbackException");
    assertThat(postgres.rows(text)).isEmpty();
  }

  @Test
  void connectionThatOutlivesARefusedXaCommitStoresNothingOfARollback() {
    postgres.execute(
        "CREATE TABLE once (id INT UNIQUE DEFERRABLE INITIALLY DEFERRED); INSERT INTO once VALUES (1)");
    postgres.addTo(host, "UntrackedXa");
    RestQueue replies = Ledger.queue(host, Map.of());

    String results =
        new Ledger(host, Map.of())
            .runKeepingConnection(
                "UntrackedXa",
                "sql UntrackedXa INSERT INTO once VALUES (1);send %s x\nkept INSERT INTO entry (text) VALUES ('%s');fail"
                    .formatted(replies.name(), text));

    assertThat(results.lines()).hasSize(2).doesNotContain(Ledger.COMMITTED);
    assertThat(postgres.rows(text)).isEmpty();
  }

  @Test
  void flushByAnAdministratorLeavesABatchAtomic(@TempDir Path directory) {
    RestQueue queue = Ledger.queue(host, Map.of());
    Ledger ledger = new Ledger(host, Map.of());
    Hold hold = new Hold(directory);
    FaultServer.rules()
        .add((FLAG_AND_FAIL_BATCH + HOLD_BEFORE_ENLISTMENT).formatted(text, hold.until(text)));
    CompletableFuture<Reply> send = CompletableFuture.supplyAsync(() -> queue.enqueue("m"));
    hold.awaitThreads(1);

    host.manage(
        server ->
            server.execute(
                Management.operation(
                    "flush-gracefully-connection-in-pool",
                    "subsystem",
                    "datasources",
                    "data-source",
                    "RestanteOwnDS")));
    ledger.open(text);

    assertThat(send.join().expect(503).text()).contains("Nothing was changed");
    FaultServer.rules().removeAll();
    queue.inspect("m").expect(404);
    queue.enqueue("m").expect(201);
  }
}
