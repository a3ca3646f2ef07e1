package io.restante.bench.topic;

import io.restante.bench.PeerProcess;
import io.restante.server.Directories;
import io.restante.server.Ports;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/** A Kafka broker in a process of its own, which is also its own controller. */
final class KafkaServer implements AutoCloseable {
  /** Any 16 bytes in Base64. */
  private static final String CLUSTER_ID = "cmVzdGFudGUtYmVuY2gtMQ";

  private final Path data;
  private final int port = Ports.free();
  private final PeerProcess process;

  /** Starts the broker without data. Its log stays in the directory. */
  KafkaServer(Path directory) {
    Path home = directory.toAbsolutePath();
    data = home.resolve("data");
    Directories.delete(data);
    Path settings = home.resolve("server.properties");
    int controllerPort = Ports.free();
    try {
      Files.createDirectories(data);
      Files.writeString(
          settings,
          """
          process.roles=broker,controller
          node.id=1
          controller.quorum.voters=1@127.0.0.1:%2$d
          controller.listener.names=CONTROLLER
          listeners=PLAINTEXT://127.0.0.1:%1$d,CONTROLLER://127.0.0.1:%2$d
          log.dirs=%3$s
          offsets.topic.replication.factor=1
          offsets.topic.num.partitions=1
          share.coordinator.state.topic.replication.factor=1
          share.coordinator.state.topic.min.isr=1
          share.coordinator.state.topic.num.partitions=1
          # Each consumer of a share group can hold a page.
          group.share.partition.max.record.locks=10000
          # The first consumer of a share group gets its partition with a later heartbeat.
          group.share.min.heartbeat.interval.ms=1000
          group.share.heartbeat.interval.ms=1000
          """
              .formatted(port, controllerPort, data));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    PeerProcess.start(
            "Kafka's storage tool",
            home.resolve("format.log"),
            PeerProcess.java(
                "kafka.tools.StorageTool",
                "format",
                "--cluster-id",
                CLUSTER_ID,
                "--config",
                settings.toString()))
        .awaitEnd();
    process =
        PeerProcess.start(
            "Kafka",
            home.resolve("kafka.log"),
            PeerProcess.java("-Xmx1g", "kafka.Kafka", settings.toString()));
  }

  /** Waits until the broker accepts connections. */
  void awaitPort() {
    process.awaitPort(port);
  }

  /** Returns the address of the broker. */
  String address() {
    return "127.0.0.1:" + port;
  }

  /** Returns the processor time that the broker has used. */
  Duration cpu() {
    return process.cpu();
  }

  /** Stops the broker, and deletes its data. */
  @Override
  public void close() {
    process.close();
    Directories.delete(data);
  }
}
