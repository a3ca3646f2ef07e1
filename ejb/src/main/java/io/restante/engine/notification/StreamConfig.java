package io.restante.engine.notification;

import io.restante.platform.config.SettingsReader;
import java.time.Duration;

/**
 * The settings of event streams.
 *
 * @param heartbeat the time between two heartbeats; {@code restante.stream.heartbeat}
 * @param writeTimeout the time in which a client must accept a page; {@code
 *     restante.stream.write-timeout}
 * @param perPrincipal the greatest number of open streams of a principal on a node; {@code
 *     restante.stream.maximum-per-principal}
 * @param perNode the greatest number of open streams on a node; {@code restante.stream.maximum}
 */
public record StreamConfig(
    Duration heartbeat, Duration writeTimeout, int perPrincipal, int perNode) {
  /**
   * @param affordable the default of {@link #perNode} without {@code restante.max-connections}
   */
  static StreamConfig read(SettingsReader settings, long affordable) {
    long connections = maxConnections(settings);
    long streams = connections == 0 ? affordable : ConnectionCapacity.streamsOf(connections);
    return new StreamConfig(
        settings.duration(
            "restante.stream.heartbeat",
            Duration.ofSeconds(15),
            Duration.ofSeconds(1),
            Duration.ofMinutes(5)),
        settings.duration(
            "restante.stream.write-timeout",
            Duration.ofSeconds(30),
            Duration.ofSeconds(1),
            Duration.ofMinutes(2)),
        (int) settings.number("restante.stream.maximum-per-principal", 10, 1, 100_000),
        (int) settings.number("restante.stream.maximum", streams, 1, 100_000));
  }

  /** Returns the setting that the listeners of the server also read, or 0 if it is not set. */
  static long maxConnections(SettingsReader settings) {
    return settings.number("restante.max-connections", 0, 100, 250_000);
  }

  @Override
  public String toString() {
    return "at most %d event streams, %d of a principal, with a heartbeat every %s"
        .formatted(perNode, perPrincipal, heartbeat);
  }
}
