package io.restante.bench.queue;

import io.restante.bench.BenchForm;
import io.restante.bench.Client;
import io.restante.bench.Costs;
import io.restante.bench.Figures;
import io.restante.bench.Load;
import io.restante.bench.WarmUp;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * The scenarios of queues. Each scenario runs for Restante over REST, for the plain JDBC programs,
 * for ElasticMQ, for Artemis and for RabbitMQ, before the next one begins.
 *
 * <p>All clients use the same queue. This is the worst case for Restante, which keeps the counters
 * of a queue in one row. The scenario {@code receiveAck} processes the messages that {@code
 * enqueue} has stored. In {@code life}, each client stores, receives and acknowledges one message
 * after the other, so the queue stays short.
 */
public final class QueueBench {
  private static final String STOCK = "stock";
  private static final String LIFE = "life";
  private static final String PAGES = "pages";
  private static final String MANY = "many-";
  private static final int QUEUES = 16;
  private static final int KEYS = 10_000;
  private static final int BATCHERS = 8;
  private static final int GROWTH_ROUNDS = 3;
  private static final int WARMERS = 64;
  private static final List<String> CASES = List.of("life", "steps", "pages", "growth");

  private final BenchForm form;
  private final RestQueues rest;
  private final QueuePeers peers;
  private final Figures figures;
  private final Costs costs;

  public QueueBench(
      BenchForm form, RestQueues rest, QueuePeers peers, Costs costs, Figures figures) {
    this.form = form;
    this.rest = rest;
    this.peers = peers;
    this.costs = costs;
    this.figures = figures;
  }

  public void run() {
    peers.awaitReady(List.of(STOCK, LIFE));
    makeQueues();
    if (form.isForProfiler()) {
      forProfiler();
      return;
    }
    List<String> cases = form.select(form.isForOneClient() ? CASES.subList(0, 2) : CASES);
    warmUp();
    if (cases.contains("life")) {
      compareLives();
    }
    if (cases.contains("steps")) {
      compareSteps();
    }
    if (cases.contains("pages")) {
      new WarmUp(figures).rounds(Duration.ZERO, this::pages);
      form.alternate(() -> pages(figures), this::manyQueues);
    }
    if (cases.contains("growth")) {
      growth();
    }
  }

  /** Uses many clients in each form. With a single one, the JIT compilers would need far longer. */
  private void warmUp() {
    warmUp("restante", form.warmUp(), i -> i % 2 == 0 ? rest.open(LIFE) : rest.openWithAcks(LIFE));
    if (form.isForOneClient()) {
      peers
          .byName()
          .forEach((name, peer) -> warmUp(name, Duration.ZERO, i -> peer.system().open(LIFE)));
    }
  }

  private void warmUp(String system, Duration atLeast, IntFunction<QueueSession> sessions) {
    new WarmUp(figures)
        .load(
            "queue.warmUp." + system,
            atLeast,
            () -> Load.closed(WARMERS, form.round(), i -> QueueClient.life(sessions.apply(i))));
  }

  private void compareLives() {
    List<Side> sides = new ArrayList<>();
    sides.add(ours("queue.life", () -> QueueClient.life(rest.open(LIFE))));
    sides.add(ours("queue.lifeWithAck", () -> QueueClient.life(rest.openWithAcks(LIFE))));
    peers
        .byName()
        .forEach(
            (name, peer) ->
                sides.add(
                    theirs(
                        "queue.life." + name,
                        peer,
                        system -> QueueClient.life(system.open(LIFE)))));
    compare(sides);
    for (String peer : peers.byName().keySet()) {
      ratio("life", peer, "life");
      ratio("lifeWithAck", peer, "life");
    }
  }

  /** Each system receives the messages that it has just sent. */
  private void compareSteps() {
    List<Side> sides = new ArrayList<>();
    sides.add(
        ours("queue.enqueue", () -> QueueClient.enqueuer(rest.open(STOCK)))
            .then(ours("queue.receiveAck", () -> QueueClient.consumer(rest.open(STOCK), 1))));
    peers
        .byName()
        .forEach(
            (name, peer) ->
                sides.add(
                    theirs(
                            "queue.enqueue." + name,
                            peer,
                            system -> QueueClient.enqueuer(system.open(STOCK)))
                        .then(
                            theirs(
                                "queue.receiveAck." + name,
                                peer,
                                system -> QueueClient.consumer(system.open(STOCK), 1)))));
    if (form.isForOneClient()) {
      OneInsert inserts = new OneInsert(costs.servers().jdbc());
      sides.add(
          into ->
              into.figures()
                  .add("queue.enqueue.jdbcOneInsert", load(i -> inserts.client()).perSecond()));
    }
    compare(sides);
    for (String peer : peers.byName().keySet()) {
      ratio("enqueue", peer, "enqueue");
      ratio("receiveAck", peer, "receiveAck");
    }
    if (form.isForOneClient()) {
      ratio("enqueue", "jdbcOneInsert", "enqueue");
    }
  }

  /** One round of one system. */
  private interface Side {
    void measure(Costs into);

    default Side then(Side next) {
      return into -> {
        measure(into);
        next.measure(into);
      };
    }
  }

  private Side ours(String figure, Supplier<Client> client) {
    return into -> into.measure(figure, () -> load(i -> client.get()));
  }

  private Side theirs(String figure, QueuePeers.Peer peer, Function<QueueSystem, Client> client) {
    return into ->
        into.measureOther(figure, peer.cpu(), () -> load(i -> client.apply(peer.system())));
  }

  private void compare(List<Side> sides) {
    for (Side side : sides) {
      new WarmUp(figures)
          .rounds(Duration.ZERO, dropped -> side.measure(new Costs(costs.servers(), dropped)));
    }
    form.alternate(
        sides.stream().<Runnable>map(side -> () -> side.measure(costs)).toArray(Runnable[]::new));
  }

  /**
   * Adds a ratio, such as {@code queue.life.vsElasticmq}.
   *
   * @param theirs the scenario of the other system
   */
  private void ratio(String scenario, String peer, String theirs) {
    figures.ratio(
        "queue.%s.%s".formatted(scenario, versus(peer)),
        "queue.%s.restante".formatted(scenario),
        "queue.%s.%s".formatted(theirs, peer));
  }

  /** Returns the end of the name of a ratio, such as {@code vsElasticmq}. */
  public static String versus(String peer) {
    return "vs" + Character.toUpperCase(peer.charAt(0)) + peer.substring(1);
  }

  private void makeQueues() {
    rest.make(STOCK);
    rest.make(LIFE);
    rest.make(PAGES);
    rest.make(JdbcQueues.nameOf(STOCK));
    rest.make(JdbcQueues.nameOf(LIFE));
    rest.make(MANY, QUEUES);
  }

  private void forProfiler() {
    load(form.warmUp(), i -> QueueClient.life(rest.open(LIFE)));
    if (form.isForReceiveProfiler()) {
      fill(form.stored()[0], () -> rest.batchEnqueuer(STOCK));
    }
    for (int round = 0; round < form.rounds(); round++) {
      if (form.isForReceiveProfiler()) {
        costs.measure(
            "queue.receiveAck", () -> load(i -> QueueClient.consumer(rest.open(STOCK), 1)));
      } else {
        costs.measure("queue.enqueue", () -> load(i -> QueueClient.enqueuer(rest.open(STOCK))));
      }
    }
  }

  /** Measures requests with many messages. There is no comparison with other systems. */
  private void pages(Figures into) {
    for (int page : new int[] {10, 100}) {
      into.add("queue.enqueue.batchesOf100", batches().perSecond());
      into.add(
          "queue.receiveAck.pagesOf" + page,
          load(i -> QueueClient.consumer(rest.open(PAGES), page)).perSecond());
    }
  }

  private Load batches() {
    return Load.closed(BATCHERS, form.round(), i -> rest.batchEnqueuer(PAGES));
  }

  /** Measures lives in several queues at the same time. */
  private void manyQueues() {
    figures.add(
        "queue.life.queues" + QUEUES,
        load(i -> QueueClient.life(rest.open(MANY + i % QUEUES))).perSecond());
  }

  /**
   * Measures the throughput with many stored messages. Each state has its own queue, and each round
   * measures all of them.
   */
  private void growth() {
    Map<String, IntFunction<QueueSession>> states = new LinkedHashMap<>();
    for (int stored : form.stored()) {
      String queue = "stored" + stored;
      rest.make(queue);
      fill(stored, () -> rest.batchEnqueuer(queue));
      states.put(queue, i -> rest.open(queue));
    }
    int many = form.stored()[form.stored().length / 2];
    for (int blocked : IntStream.of(0, many).distinct().toArray()) {
      String queue = "blocked" + blocked;
      rest.makeStrict(queue);
      rest.block(queue);
      fill(blocked, () -> rest.blocker(queue));
      states.put(queue, i -> rest.openStrict(queue, KEYS, i));
    }
    String scheduled = "scheduled" + many;
    rest.make(scheduled);
    fill(many, () -> rest.scheduler(scheduled));
    states.put(scheduled, i -> rest.open(scheduled));
    for (int round = 0; round < Math.min(GROWTH_ROUNDS, form.rounds()); round++) {
      states.forEach(this::grown);
    }
  }

  /** Stores many messages over REST, as fast as possible. */
  private void fill(int messages, Supplier<Client> clients) {
    Load.times(BATCHERS, (messages + 99) / 100, i -> clients.get());
  }

  private void grown(String state, IntFunction<QueueSession> sessions) {
    Load enqueued = load(i -> QueueClient.enqueuer(sessions.apply(i)));
    Load received = load(i -> QueueClient.consumer(sessions.apply(i), 1));
    String figure = "queue.growth." + state;
    figures.add(figure + ".enqueue", enqueued.perSecond());
    figures.addMillis(figure + ".enqueue", enqueued);
    figures.add(figure + ".receiveAck", received.perSecond());
    figures.addMillis(figure + ".receiveAck", received);
  }

  private Load load(IntFunction<Client> clients) {
    return load(form.round(), clients);
  }

  private Load load(Duration time, IntFunction<Client> clients) {
    return Load.closed(form.connections(), time, clients);
  }
}
