package io.restante.bench.queue;

import io.restante.bench.ArtemisServer;
import io.restante.bench.BenchForm;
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
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import org.apache.qpid.jms.JmsConnectionFactory;

/** The systems of the form {@code amqp}, each with one queue. */
public final class AmqpSystems implements AutoCloseable {
  static final String RESTANTE = "restante";
  static final String ARTEMIS = "artemis";
  static final String RABBITMQ = "rabbitmq";
  static final String ELASTICMQ = "elasticmq";

  private static final String QUEUE = "life";

  private final Servers servers;
  private final int port;
  private final List<Broker> started = new ArrayList<>();
  private final Deque<Runnable> stops = new ArrayDeque<>();

  /**
   * A running system.
   *
   * @param name its name in the figures
   * @param steps opens a connection that waits for each step
   * @param streams opens a connection with a prefetch, if the system has such connections
   * @param cpu the processor time that its server has used
   */
  record Broker(
      String name,
      Supplier<QueueSession> steps,
      Optional<Supplier<StreamSession>> streams,
      Supplier<Duration> cpu) {

    boolean isRestante() {
      return name.equals(RESTANTE);
    }
  }

  /**
   * @param port the AMQP port of Restante
   */
  public AmqpSystems(Servers servers, int port) {
    this.servers = servers;
    this.port = port;
  }

  /** Starts the systems that the form selects, and waits until they are ready. */
  public void start(BenchForm form, Path directory, Figures figures) {
    for (String name : form.systems(List.of(RESTANTE, ARTEMIS, RABBITMQ, ELASTICMQ))) {
      switch (name) {
        case RESTANTE -> addRestante();
        case ARTEMIS -> startArtemis(directory.resolve(name));
        case RABBITMQ -> startRabbitMq(directory.resolve(name), figures);
        default -> startElasticMq(directory.resolve(name));
      }
    }
  }

  private void addRestante() {
    servers.queues().make(QUEUE);
    addJms(
        RESTANTE,
        prefetch -> {
          JmsConnectionFactory factory = JmsQueues.amqp(port, prefetch);
          factory.setUsername("bench");
          factory.setPassword(servers.token());
          return new JmsQueues(factory, "");
        },
        () -> servers.cpu().server());
  }

  private void startArtemis(Path directory) {
    ArtemisServer artemis = new ArtemisServer(directory);
    stops.push(artemis::close);
    artemis.awaitReady();
    addJms(
        ARTEMIS,
        prefetch -> new JmsQueues(JmsQueues.amqp(artemis.port(), prefetch), "jms.queue.bench."),
        artemis::cpu);
  }

  private void addJms(String name, IntFunction<JmsQueues> withPrefetch, Supplier<Duration> cpu) {
    JmsQueues steps = withPrefetch.apply(1);
    JmsQueues streams = withPrefetch.apply(MessageStream.WINDOW);
    started.add(
        new Broker(name, () -> steps.open(QUEUE), Optional.of(() -> streams.open(QUEUE)), cpu));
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
            Optional.of(() -> rabbitMq.open(QUEUE, MessageStream.WINDOW)),
            rabbitMq::cpu));
  }

  private void startElasticMq(Path directory) {
    // The messages of an earlier run would fail the check for an empty queue.
    Directories.delete(directory);
    ElasticMqSystem elasticMq = ElasticMqSystem.in(directory);
    stops.push(elasticMq::close);
    started.add(
        new Broker(ELASTICMQ, () -> elasticMq.open(QUEUE), Optional.empty(), elasticMq::cpu));
  }

  List<Broker> all() {
    return List.copyOf(started);
  }

  /** Waits until Restante has committed all acknowledgements. Fails if messages remain. */
  void awaitRestanteEmpty() {
    RestQueues rest = servers.queues();
    try (RestQueues.Session session = rest.open(rest.connect(), QUEUE)) {
      long start = System.nanoTime();
      while (session.stored() > 0) {
        if (System.nanoTime() - start > QueueClient.PATIENCE.toNanos()) {
          throw new IllegalStateException(
              "Restante still has " + session.stored() + " messages that were acknowledged.");
        }
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(10));
      }
    }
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
