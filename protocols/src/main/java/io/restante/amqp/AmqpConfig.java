package io.restante.amqp;

import io.restante.platform.config.HeapShare;
import io.restante.platform.config.SettingsReader;
import java.time.Duration;

/**
 * The settings {@code restante.amqp.*}.
 *
 * @param port the port for TCP, or 0 for none
 * @param tlsPort the port for TLS, or 0 for none
 * @param withoutLogin the most connections of one address that have not logged in
 * @param memory the most bytes of messages that the node holds for its connections
 * @param strictIds whether each connection claims its client id, and a subscription has one topic
 * @param autoCreate whether a client creates a missing queue or topic if it may manage it
 */
public record AmqpConfig(
    boolean webSocket,
    int port,
    int tlsPort,
    int threads,
    int connections,
    int perPrincipal,
    int withoutLogin,
    int sessions,
    int links,
    int transactions,
    long memory,
    long transactionMemory,
    Duration idle,
    boolean strictIds,
    boolean autoCreate) {
  public static final int MAX_FRAME_BYTES = 64 << 10;
  public static final int MAX_LOGIN_FRAME_BYTES = 16 << 10;
  public static final Duration LOGIN_TIMEOUT = Duration.ofSeconds(10);

  private static final long MIB = 1L << 20;
  private static final int MAX_PORT = 65_535;

  public static AmqpConfig read(SettingsReader settings) {
    return new AmqpConfig(
        settings.flag("restante.amqp.websocket", false),
        (int) settings.number("restante.amqp.port", 0, 0, MAX_PORT),
        (int) settings.number("restante.amqp.tls.port", 0, 0, MAX_PORT),
        (int) settings.number("restante.amqp.threads", 8, 1, 256),
        (int) settings.number("restante.amqp.connections", 2_000, 1, 100_000),
        (int) settings.number("restante.amqp.connections-per-principal", 100, 1, 100_000),
        (int) settings.number("restante.amqp.connections-without-login", 20, 1, 100_000),
        (int) settings.number("restante.amqp.sessions", 256, 2, 32_768),
        (int) settings.number("restante.amqp.links", 1_000, 1, 32_768),
        (int) settings.number("restante.amqp.transactions", 256, 2, 32_768),
        settings.number(
            "restante.amqp.memory-bytes", HeapShare.AMQP.bytes(), 16 * MIB, 4_096 * MIB),
        settings.number("restante.amqp.transaction-bytes", 64 * MIB, 8 * MIB, 4_096 * MIB),
        settings.duration(
            "restante.amqp.idle",
            Duration.ofSeconds(60),
            Duration.ofSeconds(5),
            Duration.ofHours(1)),
        settings.flag("restante.amqp.strict-ids", false),
        settings.flag("restante.amqp.auto-create", false));
  }

  public boolean isOn() {
    return webSocket || port > 0 || tlsPort > 0;
  }
}
