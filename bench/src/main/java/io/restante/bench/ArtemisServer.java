package io.restante.bench;

import io.restante.server.Distribution;
import io.restante.server.Ports;
import io.restante.server.WildFlyHome;
import io.restante.server.WildFlyServer;
import jakarta.jms.ConnectionFactory;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import org.apache.activemq.artemis.jms.client.ActiveMQConnectionFactory;

/** An Artemis broker in another WildFly process. */
public final class ArtemisServer implements AutoCloseable {
  private static final String URL =
      "tcp://127.0.0.1:%d?initialConnectAttempts=600&retryInterval=100&consumerWindowSize=%d"
          + "&blockOnDurableSend=true&blockOnAcknowledge=%b";

  private final int port = Ports.free();
  private final WildFlyServer server;

  /** Starts the process. The first connection waits until the broker accepts it. */
  public ArtemisServer(Path directory) {
    server =
        WildFlyServer.in(WildFlyHome.of(Distribution.current()), directory)
            .fresh()
            .node("artemis-peer")
            .configuredBy("artemis-peer")
            .property("bench.artemis.port", Integer.toString(port))
            .environment("JAVA_TOOL_OPTIONS", Compilers.THREADS)
            .heap("1g")
            .build();
    server.start();
  }

  /** Waits until the server has started. */
  public void awaitReady() {
    server.awaitReady(URI.create("http://localhost:" + server.httpPort() + "/"));
  }

  /** Returns the port, which accepts both AMQP 1.0 and Artemis's own protocol. */
  public int port() {
    return port;
  }

  /** Returns the processor time that the process has used. */
  public Duration cpu() {
    return Servers.cpu(server.pid());
  }

  /**
   * Returns a factory of connections over TCP.
   *
   * @param prefetchBytes how much a consumer gets before it asks for it
   * @param waitForAcks whether a consumer waits for the broker after each acknowledgement
   */
  public ConnectionFactory connections(int prefetchBytes, boolean waitForAcks) {
    return new ActiveMQConnectionFactory(URL.formatted(port, prefetchBytes, waitForAcks));
  }

  @Override
  public void close() {
    server.stop();
  }
}
