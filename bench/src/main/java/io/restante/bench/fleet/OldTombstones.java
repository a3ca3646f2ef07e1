package io.restante.bench.fleet;

import io.restante.bench.BenchForm;
import io.restante.bench.Costs;
import io.restante.bench.Figures;
import io.restante.bench.HttpConnection;
import io.restante.bench.Load;
import io.restante.bench.Servers;
import io.restante.bench.Texts;
import io.restante.bench.WarmUp;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

/**
 * The case {@code old-table}: a fleet whose tombstones are six times as large as the buffer pool.
 */
record OldTombstones(BenchForm form, Costs costs, Fleet fleet) {
  private static final int EACH = 600;
  private static final int POOL_DIVISOR = 6;
  private static final int PRUNED_PER_ENVELOPE = 2;

  void run(String name) {
    Figures figures = costs.figures();
    StatementRunner sql = new StatementRunner(fleet.servers().database());
    fleet.connectToOneNode(Fleet.DEVICES, Fleet.DEVICES);
    measure(name + ".new", this::deliver);

    Instant first = Clock.systemUTC().instant().minus(Duration.ofDays(20));
    fleet.stored().addTombstones(EACH, first);
    long tableBytes =
        sql.number(
            "SELECT data_length + index_length FROM information_schema.tables"
                + " WHERE table_schema = DATABASE() AND table_name = 'tombstone'");
    long poolBytes = sql.number("SELECT @@innodb_buffer_pool_size");
    figures.add(name + ".tableMebibytes", (double) (tableBytes >> 20));
    sql.run("SET GLOBAL innodb_buffer_pool_size = " + tableBytes / POOL_DIVISOR);
    try {
      measure(name + ".old", this::deliver);
      AtomicLong due = new AtomicLong();
      measure(name + ".pruning", () -> deliverBesidePruning(first, due));
    } finally {
      sql.run("SET GLOBAL innodb_buffer_pool_size = " + poolBytes);
    }
    figures.print(name + ".");
    for (String state : List.of(".old", ".pruning")) {
      figures.ratio(name + state + ".vsNew", name + state + ".restante", name + ".new.restante");
    }
  }

  private void measure(String name, Supplier<Load> round) {
    Figures figures = costs.figures();
    StatementRunner sql = new StatementRunner(fleet.servers().database());
    if (!form.warmUp().isZero()) {
      new WarmUp(figures, form.warmUp()).load(name + ".warmUp", form.warmUp().dividedBy(2), round);
    }
    form.alternate(
        () -> {
          long reads = sql.status("INNODB_PAGES_READ");
          long writes = sql.status("INNODB_PAGES_WRITTEN");
          long bytes = bytesWritten(sql);
          double thousands = costs.measure(name, round).messages() / 1e3;
          figures.add(
              name + ".pageReadsPerThousand",
              (sql.status("INNODB_PAGES_READ") - reads) / thousands);
          figures.add(
              name + ".pageWritesPerThousand",
              (sql.status("INNODB_PAGES_WRITTEN") - writes) / thousands);
          figures.add(name + ".bytesWrittenEach", (bytesWritten(sql) - bytes) / thousands / 1e3);
        });
  }

  private static long bytesWritten(StatementRunner sql) {
    return sql.status("INNODB_DATA_WRITTEN") + sql.status("INNODB_OS_LOG_WRITTEN");
  }

  private Load deliver() {
    Supplier<String> ids = () -> fleet.deliveries().begin(UUID.randomUUID().toString());
    return fleet.round(
        () -> fleet.closed(i -> fleet.sender(fleet.nodes().get(0), 0, Fleet.DEVICES, ids)));
  }

  /**
   * Delivers while old tombstones are pruned, two for each envelope of the previous round. The
   * round ends when both are done.
   *
   * @param due how many of the old tombstones are due, which is also their span in milliseconds
   */
  private Load deliverBesidePruning(Instant first, AtomicLong due) {
    long maxAge =
        Duration.between(first.plusMillis(due.get()), Clock.systemUTC().instant()).toSeconds();
    CompletableFuture<Void> pruning =
        CompletableFuture.runAsync(
            () -> prune(maxAge), task -> new Thread(task, "pruning").start());
    Load load = deliver();
    long end = System.nanoTime();
    pruning.join();
    due.addAndGet(PRUNED_PER_ENVELOPE * load.messages());
    double seconds = load.messages() / load.perSecond() + (System.nanoTime() - end) / 1e9;
    return new Load(load.messages() / seconds, load.messages(), load.micros());
  }

  private void prune(long maxAgeSeconds) {
    Servers servers = fleet.servers();
    try (HttpConnection connection =
        new HttpConnection(servers.wildFly().rootUri(), servers.token())) {
      connection.expect(
          200,
          "POST",
          "/restante/v1/admin/prune",
          "application/json",
          Texts.ascii("{\"maxAgeSeconds\":" + maxAgeSeconds + "}"));
    }
  }
}
