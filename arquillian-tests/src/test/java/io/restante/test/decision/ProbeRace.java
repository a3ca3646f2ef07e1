package io.restante.test.decision;

import static io.restante.test.jms.Application.patiently;
import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.queue.RestQueue;
import io.restante.test.start.Timers;
import java.sql.Connection;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jboss.dmr.ModelNode;

/**
 * Commits on two nodes, whose recoveries run without a pause. So probes meet commits at each
 * moment.
 */
public final class ProbeRace {
  private static final int COMMITS = 10_000;
  private static final int THREADS = 40;
  private static final int IN_A_REQUEST = 10;

  private ProbeRace() {}

  /**
   * Holds a prepared transaction until the probe of another node has aborted it. In {@link #run},
   * only a fast machine probes before a commit.
   */
  public static void requireLossOfAHeldCommit(
      Host host, String datasource, Callable<Connection> database) {
    RestQueue replies = Ledger.queue(host, Map.of());
    Ledger.Held held = new Ledger(host, Map.of()).hold(Ledger.step(datasource, replies, "held"));
    // Only a queue without prepared commits and without messages can be deleted.
    patiently().until(() -> replies.delete(false).status() == 204);

    assertThat(held.proceed()).contains("Exception");
    assertThat(ShopDatabase.column(database, "SELECT id FROM entry WHERE text = 'held'")).isEmpty();
  }

  /**
   * Requires that exactly the transactions with a row have a reply. Returns how many a probe has
   * aborted.
   */
  public static int run(List<Host> hosts, String datasource, Callable<Connection> database) {
    List<Ledger> ledgers = hosts.stream().map(host -> new Ledger(host, Map.of())).toList();
    RestQueue replies = Ledger.queue(hosts.get(0), Map.of());
    AtomicInteger running = new AtomicInteger(THREADS);
    AtomicInteger next = new AtomicInteger();
    ExecutorService threads = Executors.newCachedThreadPool();
    List<CompletableFuture<Void>> all = new ArrayList<>();
    for (Host host : hosts) {
      all.add(
          CompletableFuture.runAsync(
              () ->
                  host.manage(
                      server -> {
                        ModelNode trigger = Timers.triggerOf(server, "recover prepared commits");
                        while (running.get() > 0) {
                          server.execute(trigger);
                        }
                      }),
              threads));
    }
    for (int thread = 0; thread < THREADS; thread++) {
      Ledger ledger = ledgers.get(thread % ledgers.size());
      Random random = new Random(thread);
      all.add(
          CompletableFuture.runAsync(
                  () -> {
                    for (int first = next.getAndAdd(IN_A_REQUEST);
                        first < COMMITS;
                        first = next.getAndAdd(IN_A_REQUEST)) {
                      ledger.run(
                          IntStream.range(first, first + IN_A_REQUEST)
                              .mapToObj(
                                  i ->
                                      Ledger.step(datasource, replies, "race" + i)
                                          + ";work "
                                          + random.nextInt(150)
                                          + (i % 5 == 0 ? ";fail" : ""))
                              .collect(Collectors.joining("\n")));
                    }
                  },
                  threads)
              .whenComplete((nothing, failure) -> running.decrementAndGet()));
    }
    threads.shutdown();
    all.forEach(CompletableFuture::join);

    List<String> rows =
        ShopDatabase.column(database, "SELECT text FROM entry WHERE text LIKE 'race%'").stream()
            .sorted()
            .toList();
    List<String> texts = new ArrayList<>();
    // Only a queue without prepared commits can be deleted.
    patiently()
        .until(
            () -> {
              texts.addAll(Ledger.take(replies));
              return replies.delete(false).status() == 204;
            });
    int probed =
        ShopDatabase.column(database, "SELECT id FROM restante_decision WHERE probes > 0").size();
    System.out.printf(
        "%s: %d of %d transactions are committed, and a probe has met %d decisions.%n",
        datasource, rows.size(), COMMITS, probed);
    assertThat(texts.stream().sorted().toList()).isEqualTo(rows);
    assertThat(rows).hasSizeBetween(COMMITS / 100, COMMITS * 4 / 5);
    assertThat(probed).isGreaterThan(COMMITS / 100);
    return COMMITS * 4 / 5 - rows.size();
  }
}
