package io.restante.bench.queue;

import io.restante.bench.BenchForm;
import io.restante.bench.Client;
import io.restante.bench.Costs;
import io.restante.bench.Figures;
import io.restante.bench.Load;
import java.time.Duration;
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
    warmUp();
    if (form.isForProfiler()) {
      forProfiler();
      return;
    }
    for (int round = 0; round < form.rounds(); round++) {
      enqueue(round);
      receiveAck(round);
      life();
      pages();
      manyQueues();
    }
    for (String peer : peers.byName().keySet()) {
      ratio("enqueue", peer, "enqueue");
      ratio("receiveAck", peer, "receiveAck");
      ratio("life", peer, "life");
      ratio("lifeWithAck", peer, "life");
    }
    growth();
  }

  /**
   * Adds a ratio, such as {@code queue.life.vsElasticmq}.
   *
   * @param theirs the scenario of the other system
   */
  private void ratio(String scenario, String peer, String theirs) {
    figures.ratio(
        "queue.%s.vs%s%s"
            .formatted(scenario, Character.toUpperCase(peer.charAt(0)), peer.substring(1)),
        "queue.%s.restante".formatted(scenario),
        "queue.%s.%s".formatted(theirs, peer));
  }

  private void makeQueues() {
    rest.make(STOCK);
    rest.make(LIFE);
    rest.make(PAGES);
    rest.make(JdbcQueues.nameOf(STOCK));
    rest.make(JdbcQueues.nameOf(LIFE));
    rest.make(MANY, QUEUES);
  }

  /** Runs each scenario. Most of the time is for Restante, which has the most code to compile. */
  private void warmUp() {
    Duration each = form.warmUp().dividedBy(17);
    load(each.multipliedBy(3), i -> QueueClient.enqueuer(rest.open(STOCK)));
    load(each.multipliedBy(3), i -> QueueClient.consumer(rest.open(STOCK), 1));
    load(each.multipliedBy(2), i -> QueueClient.life(rest.open(LIFE)));
    load(each, i -> QueueClient.life(rest.openWithAcks(LIFE)));
    load(each, i -> QueueClient.enqueuer(rest.open(PAGES)));
    load(each, i -> QueueClient.consumer(rest.open(PAGES), 10));
    for (QueuePeers.Peer peer : peers.byName().values()) {
      load(each, i -> QueueClient.life(peer.system().open(LIFE)));
    }
  }

  private void forProfiler() {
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

  private void enqueue(int round) {
    Load ours =
        costs.measure("queue.enqueue", () -> load(i -> QueueClient.enqueuer(rest.open(STOCK))));
    figures.note("queue.enqueue.restante ms, round " + round, ours.percentiles());
    each("queue.enqueue", system -> QueueClient.enqueuer(system.open(STOCK)));
  }

  private void receiveAck(int round) {
    Load ours =
        costs.measure(
            "queue.receiveAck", () -> load(i -> QueueClient.consumer(rest.open(STOCK), 1)));
    figures.note("queue.receiveAck.restante ms, round " + round, ours.percentiles());
    each("queue.receiveAck", system -> QueueClient.consumer(system.open(STOCK), 1));
  }

  private void life() {
    costs.measure("queue.life", () -> load(i -> QueueClient.life(rest.open(LIFE))));
    costs.measure("queue.lifeWithAck", () -> load(i -> QueueClient.life(rest.openWithAcks(LIFE))));
    each("queue.life", system -> QueueClient.life(system.open(LIFE)));
  }

  /**
   * Measures the load for each of the other systems, and the processor time of its server for each
   * message.
   */
  private void each(String figure, Function<QueueSystem, Client> client) {
    peers
        .byName()
        .forEach(
            (name, peer) ->
                costs.measureOther(
                    figure + "." + name, peer.cpu(), () -> load(i -> client.apply(peer.system()))));
  }

  /** Measures requests with many messages. There is no comparison with other systems. */
  private void pages() {
    for (int page : new int[] {10, 100}) {
      figures.add("queue.enqueue.batchesOf100", batches().perSecond());
      figures.add(
          "queue.receiveAck.pagesOf" + page,
          load(i -> QueueClient.consumer(rest.open(PAGES), page)).perSecond());
    }
  }

  private Load batches() {
    return Load.closed(BATCHERS, form.round(), i -> rest.batchEnqueuer(PAGES));
  }

  /** Measures the same as {@link #life}, in several queues at the same time. */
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
