package io.restante.server;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.wildfly.core.launcher.StandaloneCommandBuilder;

/**
 * The command {@code bin/restante run}: one WildFly in the foreground, on the operator's database.
 * If WildFly does not deploy the EAR, the command ends with the reason. So a service manager does
 * not show a node as running that will never serve.
 */
final class RunNode {

  /** The exit code with which WildFly asks for a new start, after {@code shutdown --restart}. */
  private static final int RESTART = 10;

  /** WildFly drains on SIGTERM, for half of this time at most. */
  private static final Duration STOP_GRACE = Duration.ofMinutes(1);

  /** The deployment scanner gives up after ten minutes. */
  private static final Duration DEPLOYMENT_LIMIT = Duration.ofMinutes(12);

  private final WildFlyHome home;
  private final NodeSettings settings;
  private final Path base;
  private final BaseDirectory directory;
  private ServerProcess process;
  private volatile boolean stopping;

  private RunNode(WildFlyHome home, NodeSettings settings) {
    this.home = home;
    this.settings = settings;
    this.base = settings.data().resolve("wildfly");
    this.directory = new BaseDirectory(home, base);
  }

  /** Runs the node, and returns when it has been stopped. */
  static void run(Distribution distribution, NodeSettings settings) {
    DirectoryLock lock =
        DirectoryLock.takeOver(
            settings.data(), "Give each node its own " + Launcher.DATA_DIRECTORY);
    try (lock) {
      new RunNode(WildFlyHome.of(distribution), settings).runUntilStopped();
    }
  }

  private void runUntilStopped() {
    Runtime.getRuntime().addShutdownHook(new Thread(this::stop, "stop-restante"));
    Optional<MetricsPort> metrics = settings.openMetrics();
    try {
      requireFree(settings.listeners());
      runWildFly();
    } finally {
      metrics.ifPresent(MetricsPort::close);
    }
  }

  private void runWildFly() {
    while (start()) {
      awaitDeployment();
      process.awaitEnd();
      if (stopping || process.exitCode() == 0) {
        return;
      }
      if (process.exitCode() != RESTART) {
        throw new IllegalStateException(
            "WildFly has ended with code %d. Its log is %s"
                .formatted(process.exitCode(), directory.log()));
      }
    }
  }

  /** Starts WildFly. Returns false if this process is already stopping. */
  private synchronized boolean start() {
    if (stopping) {
      return false;
    }
    directory.prepare(settings.variables());
    if (!Files.exists(base.resolve(ManagementUser.PASSWORD_FILE))) {
      // Only once, because the operator may add users or remove this one.
      ManagementUser.of(base).writeTo(base.resolve("configuration"));
    }
    Output.say("Starting " + settings.node() + ": " + settings.addresses());
    List<String> command =
        StandaloneCommandBuilder.of(home.path())
            .setBaseDirectory(base)
            .setServerConfiguration(WildFlyHome.CONFIG)
            .addJavaOptions(WildFlyHome.LIBRARY_ACCESS)
            .addJavaOptions(settings.javaOptions())
            .addServerArguments(settings.serverArguments().toArray(String[]::new))
            .build();
    process =
        ServerProcess.startInForeground(
            "WildFly", directory.log(), command, base, settings.variables());
    return true;
  }

  private void awaitDeployment() {
    boolean decided =
        Waiting.until(
            DEPLOYMENT_LIMIT,
            () -> directory.isDeployed() || directory.hasFailed() || !process.isAlive());
    if (!stopping && (!decided || directory.hasFailed())) {
      // First the stop, so that the reason is the last line of the output.
      stop();
      throw directory.deploymentFailure();
    }
  }

  private synchronized void stop() {
    stopping = true;
    if (process != null) {
      process.stop(STOP_GRACE);
    }
  }

  /** Holds each port while it binds the next. WildFly would start without a port that is in use. */
  private static void requireFree(List<Listener> listeners) {
    if (!listeners.isEmpty()) {
      ServerSocket socket = listeners.get(0).bind();
      try (socket) {
        requireFree(listeners.subList(1, listeners.size()));
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }
}
