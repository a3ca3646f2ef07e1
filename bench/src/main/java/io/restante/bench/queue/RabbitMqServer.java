package io.restante.bench.queue;

import io.restante.bench.PeerProcess;
import io.restante.server.Directories;
import io.restante.server.Ports;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;

/**
 * A RabbitMQ server from Debian's package {@code rabbitmq-server}. It has its own data, node name
 * and ports, so it does not affect the system service of the package.
 *
 * <p>A node of Erlang registers at a port mapper ({@code epmd}). The server has one of its own,
 * because a shared one would continue to run.
 */
final class RabbitMqServer implements AutoCloseable {
  static final String NOT_INSTALLED =
      "Not measured, because RabbitMQ is not installed. Install Debian's package rabbitmq-server.";

  /** The package's command {@code rabbitmq-server} would start the server as another user. */
  private static final Path PROGRAM = Path.of("/usr/lib/rabbitmq/bin/rabbitmq-server");

  private final Path data;
  private final int port = Ports.free();
  private final PeerProcess portMapper;
  private final PeerProcess server;

  /** Starts the server without data. Its log stays in the directory. */
  RabbitMqServer(Path directory) {
    Path home = directory.toAbsolutePath();
    data = home.resolve("data");
    Directories.delete(data);
    int mapperPort = Ports.free();
    try {
      Files.createDirectories(data);
      Files.writeString(
          data.resolve("rabbitmq.conf"), "listeners.tcp.local = 127.0.0.1:" + port + "\n");
      Files.writeString(data.resolve("enabled_plugins"), "[].\n");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    portMapper =
        PeerProcess.start(
            "RabbitMQ's port mapper",
            home.resolve("epmd.log"),
            new ProcessBuilder(
                "epmd", "-address", "127.0.0.1", "-port", Integer.toString(mapperPort)));
    portMapper.awaitPort(mapperPort);
    ProcessBuilder command = new ProcessBuilder(PROGRAM.toString());
    command.environment().putAll(environment(mapperPort));
    server = PeerProcess.start("RabbitMQ", home.resolve("rabbitmq.log"), command);
  }

  /** Returns true if the package is installed. */
  static boolean isInstalled() {
    return Files.isExecutable(PROGRAM);
  }

  private Map<String, String> environment(int mapperPort) {
    return Map.ofEntries(
        Map.entry("HOME", data.toString()),
        Map.entry("ERL_EPMD_ADDRESS", "127.0.0.1"),
        Map.entry("ERL_EPMD_PORT", Integer.toString(mapperPort)),
        Map.entry("RABBITMQ_NODENAME", "restante-bench-" + port + "@localhost"),
        Map.entry("RABBITMQ_DIST_PORT", Integer.toString(Ports.free())),
        Map.entry(
            "RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS", "-kernel inet_dist_use_interface {127,0,0,1}"),
        Map.entry("RABBITMQ_MNESIA_BASE", data.resolve("mnesia").toString()),
        Map.entry("RABBITMQ_LOG_BASE", data.resolve("log").toString()),
        Map.entry("RABBITMQ_CONFIG_FILE", data.resolve("rabbitmq.conf").toString()),
        Map.entry("RABBITMQ_CONF_ENV_FILE", data.resolve("rabbitmq-env.conf").toString()),
        Map.entry("RABBITMQ_ENABLED_PLUGINS_FILE", data.resolve("enabled_plugins").toString()),
        // The process becomes the server itself, and ends when its standard input is closed. So it
        // also ends if the benchmark is killed.
        Map.entry("RABBITMQ_ALLOW_INPUT", "true"));
  }

  /** Waits until the server accepts connections. Returns the port. */
  int awaitPort() {
    server.awaitPort(port);
    return port;
  }

  /** Returns the processor time that the server has used. */
  Duration cpu() {
    return server.cpu();
  }

  /** Stops the server, and deletes its data. */
  @Override
  public void close() {
    server.close();
    portMapper.close();
    Directories.delete(data);
  }
}
