package io.restante.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A copy of WildFly as it is distributed, which a test operates by the scripts of the manual. */
final class StockServer {

  static final Duration LIMIT = Duration.ofMinutes(6);

  private static final Path SCRIPTS =
      Path.of("../../jms-config/target/cli").toAbsolutePath().normalize();

  final Map<String, String> environment = new HashMap<>();
  final ServerPorts ports = ServerPorts.free();
  final Path home;

  private final Path directory;

  StockServer(Path directory) {
    this.directory = directory;
    home = directory.resolve("wildfly");
    Directories.copy(Distribution.current().wildFly(), home);
    Directories.delete(home.resolve("modules/org"));
    Directories.delete(home.resolve("modules/io"));
    environment.put("JBOSS_HOME", home.toString());
    environment.put("JAVA_HOME", System.getProperty("java.home"));
    environment.put("JDK_JAVA_OPTIONS", String.join(" ", WildFlyHome.SHORT_LIVED));
  }

  void start() {
    List<String> command =
        List.of(
            "sh",
            home.resolve("bin/standalone.sh").toString(),
            "--server-config=" + WildFlyHome.CONFIG,
            "-Djboss.socket.binding.port-offset=" + ports.offset());
    Directories.delete(directory.resolve("server.log"));
    ServerProcess.start(
        "stock WildFly", directory.resolve("server.log"), command, directory, environment);
  }

  void startWithoutErrors() {
    start();
    Waiting.until(LIMIT, () -> log().matches("(?s).*WFLYSRV00(25|26|56).*"));
    assertThat(
            log().lines().filter(line -> !line.contains(" INFO ") || line.contains("WFLYSRV0025")))
        .anyMatch(line -> line.contains("WFLYSRV0025"));
  }

  void kill() {
    String argument = "-Djboss.home.dir=" + home;
    OrphanProcesses.find(argument).forEach(ProcessHandle::destroyForcibly);
    assertThat(Waiting.until(LIMIT, () -> OrphanProcesses.find(argument).isEmpty())).isTrue();
  }

  /** Runs {@code configure.sh}, and returns its output. */
  String configure(String... arguments) {
    List<String> command = new ArrayList<>(List.of("sh", SCRIPTS + "/configure.sh"));
    command.addAll(List.of(arguments));
    return run(command.toArray(String[]::new));
  }

  /** Runs a program that must succeed, and returns its output. */
  String run(String... command) {
    Path output = directory.resolve("command.log");
    Directories.delete(output);
    ServerProcess.start(command[1], output, List.of(command), directory, environment)
        .awaitSuccess(LIMIT);
    return read(output);
  }

  String controller() {
    return "--controller=127.0.0.1:" + ports.management();
  }

  String log() {
    return read(directory.resolve("server.log"));
  }

  String configuration() {
    return read(home.resolve("standalone/configuration").resolve(WildFlyHome.CONFIG));
  }

  /** Returns the configuration without the random name that {@code configure.sh} gives a node. */
  String configurationOfAnyNode() {
    return configuration().replaceFirst("restante-[0-9a-f]{12}", "1");
  }

  private static String read(Path file) {
    try {
      return Files.readString(file, StandardCharsets.ISO_8859_1);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
