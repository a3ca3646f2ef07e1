package io.restante.bench;

import io.restante.server.Distribution;
import io.restante.server.Ports;
import io.restante.server.WildFlyHome;
import io.restante.server.WildFlyServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Map;
import java.util.function.UnaryOperator;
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
    this(directory, ArtemisServer::plain);
  }

  private ArtemisServer(Path directory, UnaryOperator<WildFlyServer.Builder> options) {
    server =
        options
            .apply(
                WildFlyServer.in(WildFlyHome.of(Distribution.current()), directory)
                    .fresh()
                    .node("artemis-peer")
                    .configuredBy("artemis-peer")
                    .property("bench.artemis.port", Integer.toString(port)))
            .build();
    server.start();
  }

  /** Starts a server for applications, with Restante's JVM options and an XA datasource. */
  public static ArtemisServer withXa(Path directory, Servers servers) {
    return new ArtemisServer(
        directory,
        builder ->
            builder
                .alsoConfiguredBy("10-driver")
                .alsoConfiguredBy("step-pools")
                .alsoConfiguredBy("step-xa")
                .database(servers.database())
                .heap("2g")
                .longLived());
  }

  /** Starts a broker that keeps its messages in the MariaDB of Restante. */
  public static ArtemisServer withJdbcStore(Path directory, Servers servers) {
    return new ArtemisServer(directory, builder -> jdbcStore(builder, servers));
  }

  /** Starts a broker that accepts only the logins of {@link #addUsers}. */
  public static ArtemisServer withLogins(Path directory, Servers servers, boolean hasJdbcStore) {
    return new ArtemisServer(
        directory,
        builder ->
            (hasJdbcStore ? jdbcStore(builder, servers) : plain(builder))
                .alsoConfiguredBy("artemis-logins"));
  }

  private static WildFlyServer.Builder jdbcStore(WildFlyServer.Builder builder, Servers servers) {
    return plain(builder)
        .alsoConfiguredBy("10-driver")
        .alsoConfiguredBy("artemis-jdbc")
        .database(servers.database());
  }

  /** Sets the users of a running server. They have the role {@code device}. */
  public void addUsers(Map<String, String> passwords) {
    StringBuilder users = new StringBuilder("#$REALM_NAME=ApplicationRealm$\n");
    StringBuilder roles = new StringBuilder();
    try {
      MessageDigest md5 = MessageDigest.getInstance("MD5");
      passwords.forEach(
          (user, password) -> {
            byte[] hash = md5.digest(Texts.ascii(user + ":ApplicationRealm:" + password));
            users.append(user).append('=').append(HexFormat.of().formatHex(hash)).append('\n');
            roles.append(user).append("=device\n");
          });
      Path configuration = server.dataDirectory().resolveSibling("configuration");
      Files.writeString(configuration.resolve("application-users.properties"), users);
      Files.writeString(configuration.resolve("application-roles.properties"), roles);
    } catch (IOException | NoSuchAlgorithmException e) {
      throw new IllegalStateException(e);
    }
    new ManagementPort(server).loadApplicationUsers();
  }

  private static WildFlyServer.Builder plain(WildFlyServer.Builder builder) {
    return builder.environment("JAVA_TOOL_OPTIONS", Compilers.THREADS).heap("2g");
  }

  public WildFlyServer wildFly() {
    return server;
  }

  /** Returns true if the broker has found libaio. */
  public boolean hasAio() {
    try {
      return Files.readString(server.serverLog()).contains("Using AIO Journal");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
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
  public ActiveMQConnectionFactory connections(int prefetchBytes, boolean waitForAcks) {
    return new ActiveMQConnectionFactory(URL.formatted(port, prefetchBytes, waitForAcks));
  }

  @Override
  public void close() {
    server.stop();
  }
}
