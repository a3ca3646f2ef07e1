package io.restante.bench.queue;

import io.restante.bench.ArtemisServer;
import io.restante.bench.Client;
import io.restante.bench.Figures;
import io.restante.bench.Servers;
import io.restante.server.Directories;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.function.Supplier;

/** The systems of the form {@code amqp}, each with one queue. */
public final class AmqpSystems implements AutoCloseable {
  static final String RESTANTE = "restante";
  static final String ARTEMIS = "artemis";
  static final String ARTEMIS_JDBC = "artemisJdbc";
  static final String RABBITMQ = "rabbitmq";
  static final String ELASTICMQ = "elasticmq";

  public static final List<String> ALL =
      List.of(RESTANTE, ARTEMIS, ARTEMIS_JDBC, RABBITMQ, ELASTICMQ);

  private static final String QUEUE = "life";

  /** The prefetch of Artemis's own client: a batch with its headers. */
  private static final int BATCH_BYTES = 200 << 10;

  private final Servers servers;
  private final List<Broker> started = new ArrayList<>();
  private final Deque<Runnable> stops = new ArrayDeque<>();

  /**
   * A running system.
   *
   * @param name its name in the figures
   * @param steps opens a connection that waits for each step
   * @param streams opens a connection with a prefetch, if the system has such connections
   * @param batches opens a client of batches, if the system is measured with them
   * @param many creates many queues, if the system is measured with them
   * @param cpu the processor time that its server has used
   */
  record Broker(
      String name,
      Supplier<QueueSession> steps,
      Optional<IntFunction<StreamSession>> streams,
      Optional<Supplier<Client>> batches,
      Optional<Supplier<ManyQueues.Rounds>> many,
      Supplier<Duration> cpu) {

    boolean isRestante() {
      return name.equals(RESTANTE);
    }
  }

  AmqpSystems(Servers servers) {
    this.servers = servers;
  }

  /** Starts the systems, and waits until they are ready. */
  void start(List<String> names, Path directory, Figures figures) {
    for (String name : names) {
      switch (name) {
        case RESTANTE -> addRestante();
        case ARTEMIS -> addArtemis(name, new ArtemisServer(directory.resolve(name)), figures);
        case ARTEMIS_JDBC ->
            addArtemis(
                name, ArtemisServer.withJdbcStore(directory.resolve(name), servers), figures);
        case RABBITMQ -> startRabbitMq(directory.resolve(name), figures);
        default -> startElasticMq(directory.resolve(name));
      }
    }
  }

  private void addRestante() {
    servers.queues().make(QUEUE);
    addJms(
        RESTANTE,
        prefetch -> JmsQueues.of(servers, prefetch),
        () -> JmsQueues.of(servers, QueueSystem.BATCH).batchLife(QUEUE),
        () -> {
          ManyQueues.make(servers);
          return ManyQueues.overAmqp(servers, stops::push);
        },
        () -> servers.cpu().server());
  }

  private void addArtemis(String name, ArtemisServer artemis, Figures figures) {
    stops.push(artemis::close);
    artemis.awaitReady();
    boolean hasJournal = name.equals(ARTEMIS);
    if (hasJournal && !artemis.hasAio()) {
      throw new IllegalStateException(
          "Artemis is several times slower without its AIO journal. Install libaio1, or leave it out with bench.systems.");
    }
    figures.note(name, hasJournal ? "It has its AIO journal." : "It stores in the same MariaDB.");
    IntFunction<JmsQueues> queues =
        prefetch -> new JmsQueues(JmsQueues.amqp(artemis.port(), prefetch), "jms.queue.bench.");
    addJms(
        name,
        queues,
        () -> new JmsQueues(artemis.connections(BATCH_BYTES, false), "bench.").batchLife(QUEUE),
        () -> ManyQueues.of(queues.apply(1)::open, stops::push),
        hasJournal ? artemis::cpu : () -> artemis.cpu().plus(servers.cpu().database()));
  }

  private void addJms(
      String name,
      IntFunction<JmsQueues> withPrefetch,
      Supplier<Client> batches,
      Supplier<ManyQueues.Rounds> many,
      Supplier<Duration> cpu) {
    JmsQueues steps = withPrefetch.apply(1);
    started.add(
        new Broker(
            name,
            () -> steps.open(QUEUE),
            Optional.of(prefetch -> withPrefetch.apply(prefetch).open(QUEUE)),
            Optional.of(batches),
            Optional.of(many),
            cpu));
  }

  private void startRabbitMq(Path directory, Figures figures) {
    if (!RabbitMqServer.isInstalled()) {
      figures.note(RABBITMQ, RabbitMqServer.NOT_INSTALLED);
      return;
    }
    RabbitMqQueues rabbitMq = new RabbitMqQueues(directory);
    stops.push(rabbitMq::close);
    rabbitMq.awaitReady(List.of(QUEUE));
    figures.note(
        RABBITMQ,
        "Measured with its own client over AMQP 0-9-1, with publisher confirms and a quorum queue.");
    started.add(
        new Broker(
            RABBITMQ,
            () -> rabbitMq.open(QUEUE),
            Optional.of(prefetch -> rabbitMq.open(List.of(QUEUE), prefetch)),
            Optional.of(() -> rabbitMq.batchLife(QUEUE)),
            Optional.of(
                () -> {
                  rabbitMq.make(ManyQueues.names(), "classic");
                  return ManyQueues.of(queues -> rabbitMq.open(queues, 1), stops::push);
                }),
            rabbitMq::cpu));
  }

  private void startElasticMq(Path directory) {
    // The messages of an earlier run would fail the check for an empty queue.
    Directories.delete(directory);
    ElasticMqSystem elasticMq = ElasticMqSystem.in(directory);
    stops.push(elasticMq::close);
    started.add(
        new Broker(
            ELASTICMQ,
            () -> elasticMq.open(QUEUE),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            elasticMq::cpu));
  }

  List<Broker> all() {
    return List.copyOf(started);
  }

  /** Waits until Restante has committed all acknowledgements. Fails if messages remain. */
  void awaitRestanteEmpty() {
    servers.queues().awaitEmpty(QUEUE);
  }

  /** Fails if a system still delivers a message. */
  void checkAllEmpty() {
    for (Broker broker : started) {
      try (QueueSession session = broker.steps().get()) {
        if (session.receiveAndAck(1) > 0) {
          throw new IllegalStateException(broker.name() + " delivered more messages than it got.");
        }
      }
    }
  }

  @Override
  public void close() {
    stops.forEach(Runnable::run);
  }
}
