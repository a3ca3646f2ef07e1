package io.restante.bench.atomic;

import io.restante.bench.BenchForm;
import io.restante.bench.Client;
import io.restante.bench.Costs;
import io.restante.bench.Figures;
import io.restante.bench.Load;
import io.restante.bench.Servers;
import io.restante.bench.WarmUp;
import io.restante.bench.queue.JdbcQueues;
import io.restante.bench.queue.QueueClient;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Compares atomic commands and records with plain JDBC, and with themselves in demanding states.
 */
public final class CommandBench {

  private static final int COLLECTIONS = 1_000;

  /** The messages of a pair of queues. If the input queue runs empty, a round ends early. */
  private static final int BACKLOG = 30_000;

  /** Plain JDBC sends and receives more slowly. */
  private static final int JDBC_BACKLOG = 5_000;

  private final BenchForm form;
  private final Servers servers;
  private final Figures figures;
  private final Costs costs;
  private final RestCommands rest;
  private final AtomicLong ids = new AtomicLong();
  private final QueuePair queues = new QueuePair("work-", BACKLOG);

  public CommandBench(BenchForm form, Servers servers, Figures figures) {
    this.form = form;
    this.servers = servers;
    this.figures = figures;
    this.costs = new Costs(servers, figures);
    this.rest = servers.commands();
  }

  /** Runs the selected cases. The case that leaves the most work to MariaDB is last. */
  public void run() {
    Map<String, Runnable> cases = new LinkedHashMap<>();
    cases.put("complete", this::complete);
    cases.put("locked", this::locked);
    cases.put("put", this::puts);
    cases.put("stored", this::stored);
    List<Runnable> selected = form.select(cases);
    makeResources();
    new WarmUp(figures)
        .rounds(
            form.warmUp(),
            dropped -> {
              dropped.add("complete.atomic", queues.move(rest::atomicWorker).perSecond());
              dropped.add("complete.separate", queues.move(rest::separateWorker).perSecond());
              dropped.add("put", put(any("many-", COLLECTIONS)).perSecond());
            });
    selected.forEach(Runnable::run);
  }

  private void makeResources() {
    rest.makeCollections("many-", COLLECTIONS);
    rest.makeCollections("work-", 1);
    AtomicInteger worker = new AtomicInteger();
    Load.times(
        1,
        form.connections(),
        i -> rest.writer(() -> "work-0", () -> "k" + worker.getAndIncrement()));
    servers.queues().make("work-", 2);
    servers.queues().fill("work-0", BACKLOG);
  }

  private void complete() {
    rest.makeCollections("plain-", 1);
    servers.queues().make(JdbcQueues.nameOf("plain-"), 2);
    Load.times(
        4, JDBC_BACKLOG, i -> QueueClient.enqueuer(new JdbcQueues(servers.jdbc()).open("plain-0")));
    JdbcRecords jdbc = new JdbcRecords(servers.jdbc());
    QueuePair plain = new QueuePair("plain-", JDBC_BACKLOG);
    plain.move(jdbc::worker);
    form.alternate(
        () -> costs.measure("command", () -> queues.move(rest::atomicWorker)),
        () -> costs.measure("threeRequests", () -> queues.move(rest::separateWorker)),
        () ->
            costs.measureOther("command.jdbc", this::databaseCpu, () -> plain.move(jdbc::worker)));
    figures.ratio("command.vsJdbc", "command.restante", "command.jdbc");
    figures.ratio("command.vsThreeRequests", "command.restante", "threeRequests.restante");
  }

  private void locked() {
    LockedMailbox mailbox = new LockedMailbox(servers);
    // The warm-up has neither submitted an envelope nor waited for a lock.
    mailbox.measure(true, new Figures());
    form.alternate(() -> mailbox.measure(false, figures), () -> mailbox.measure(true, figures));
    figures.ratio(
        "mailbox.locked.p99VsFree",
        "mailbox.locked.receiveAck.p99Millis",
        "mailbox.free.receiveAck.p99Millis");
  }

  private void puts() {
    rest.makeCollections("one-", 1);
    comparePuts("put.manyCollections", "many-", COLLECTIONS);
    comparePuts("put.oneCollection", "one-", 1);
  }

  /** Both sides use the same collections, so that they find the same number of records. */
  private void comparePuts(String name, String prefix, int count) {
    JdbcRecords jdbc = new JdbcRecords(servers.jdbc());
    Supplier<String> collections = any(prefix, count);
    Supplier<Load> plain =
        () ->
            Load.closed(
                form.connections(), form.round(), i -> jdbc.writer(collections, this::newKey));
    form.alternate(
        () -> costs.measure(name, () -> put(collections)),
        () -> costs.measureOther(name + ".jdbc", this::databaseCpu, plain));
    figures.ratio(name + ".vsJdbc", name + ".restante", name + ".jdbc");
  }

  private void stored() {
    rest.makeCollections("stored-", 1);
    rest.makeCollections("empty-", form.rounds());
    new JdbcRecords(servers.jdbc()).fill("stored-0", form.stored()[0]);
    put(() -> "stored-0");
    AtomicInteger round = new AtomicInteger();
    form.alternate(
        () -> costs.measure("put.stored", () -> put(() -> "stored-0")),
        () -> {
          String empty = "empty-" + round.getAndIncrement();
          costs.measure("put.empty", () -> put(() -> empty));
        });
    figures.ratio("put.stored.vsEmpty", "put.stored.restante", "put.empty.restante");
  }

  private Load put(Supplier<String> collections) {
    return Load.closed(
        form.connections(), form.round(), i -> rest.writer(collections, this::newKey));
  }

  /** Returns an unused key, at a random place among the stored ones. */
  private String newKey() {
    int place = JdbcRecords.FIRST_KEY + ThreadLocalRandom.current().nextInt(form.stored()[0] + 1);
    return place + "-" + ids.incrementAndGet();
  }

  private static Supplier<String> any(String prefix, int count) {
    return () -> prefix + ThreadLocalRandom.current().nextInt(count);
  }

  private Duration databaseCpu() {
    return servers.cpu().database();
  }

  /**
   * The queues {@code <prefix>0} and {@code <prefix>1}, and the collection {@code <prefix>0}. The
   * fuller queue is the input of a round, so the queues need no new messages.
   */
  private final class QueuePair {
    private final String prefix;
    private final long[] messages;

    QueuePair(String prefix, int backlog) {
      this.prefix = prefix;
      this.messages = new long[] {backlog, 0};
    }

    Load move(Function<Assignment, Client> workers) {
      int from = messages[0] >= messages[1] ? 0 : 1;
      int to = 1 - from;
      Load load =
          Load.closed(
              form.connections(),
              form.round(),
              i -> workers.apply(new Assignment(prefix + from, prefix + to, prefix + 0, "k" + i)));
      messages[from] -= load.messages();
      messages[to] += load.messages();
      return load;
    }
  }
}
