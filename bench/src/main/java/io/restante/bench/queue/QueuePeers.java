package io.restante.bench.queue;

import io.restante.bench.ArtemisServer;
import io.restante.bench.Figures;
import io.restante.bench.Servers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * The systems that Restante's queues are compared with, in the order in which they are measured.
 */
public final class QueuePeers implements AutoCloseable {
  private final ElasticMqSystem writingThrough;
  private final ArtemisServer artemis;

  /** Null if RabbitMQ is not installed. */
  private final RabbitMqQueues rabbitMq;

  private final Map<String, Peer> byName = new LinkedHashMap<>();

  /**
   * A system.
   *
   * @param system the queues
   * @param cpu the processor time that its server has used
   */
  record Peer(QueueSystem system, Supplier<Duration> cpu) {}

  /**
   * Starts the systems that are not running yet. If RabbitMQ is not installed, it is left out, and
   * the figures get a note.
   */
  public QueuePeers(Path directory, Servers servers, ElasticMqSystem elasticMq, Figures figures) {
    writingThrough = ElasticMqSystem.writingThrough(directory.resolve("elasticmq-through"));
    artemis = new ArtemisServer(directory.resolve("artemis"));
    rabbitMq =
        RabbitMqServer.isInstalled() ? new RabbitMqQueues(directory.resolve("rabbitmq")) : null;
    Supplier<Duration> database = () -> servers.cpu().database();
    byName.put("jdbc", new Peer(new JdbcQueues(servers.jdbc()), database));
    byName.put("jdbcTwoTables", new Peer(new TwoTableQueues(servers.jdbc()), database));
    byName.put("elasticmq", new Peer(elasticMq, elasticMq::cpu));
    byName.put("elasticmqWriteThrough", new Peer(writingThrough, writingThrough::cpu));
    // Artemis flushes each acknowledgement before it returns. Its consumers do not prefetch, which
    // corresponds to a lease, and lets all consumers get messages.
    byName.put(
        "artemis", new Peer(new JmsQueues(artemis.connections(0, true), "bench."), artemis::cpu));
    if (rabbitMq != null) {
      byName.put("rabbitmq", new Peer(rabbitMq, rabbitMq::cpu));
    } else {
      figures.note("rabbitmq", RabbitMqServer.NOT_INSTALLED);
    }
  }

  /**
   * Waits until all systems have started.
   *
   * @param queues the queues that the clients will open
   */
  void awaitReady(List<String> queues) {
    artemis.awaitReady();
    if (rabbitMq != null) {
      rabbitMq.awaitReady(queues);
    }
  }

  Map<String, Peer> byName() {
    return Collections.unmodifiableMap(byName);
  }

  @Override
  public void close() {
    try (writingThrough;
        rabbitMq) {
      artemis.close();
    }
  }
}
