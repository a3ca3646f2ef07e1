package io.restante.test.portability;

import static io.restante.test.jms.Application.patiently;
import static org.assertj.core.api.Assertions.assertThat;

import io.restante.server.EmbeddedMariaDb;
import io.restante.server.Ports;
import io.restante.test.harness.Program;
import io.restante.test.harness.StopAtExit;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/**
 * The machine of a reader of the manual. It has a WildFly as it is distributed, a running MariaDB,
 * and a shell in a directory with the EAR and the zip of the scripts.
 */
final class Machine implements AutoCloseable {
  // The profile "system" copies these files from Maven Central.
  static final Path CURRENT_WILDFLY = Path.of("target/wildfly-current.zip");
  static final Path OLDEST_WILDFLY = Path.of("target/wildfly-oldest.zip");

  static final Duration LIMIT = Duration.ofMinutes(5);

  private static final int HTTP = 8080;
  private static final int MANAGEMENT = 9990;

  private final Map<String, String> environment = new HashMap<>();
  private final String token = "rst_" + UUID.randomUUID();
  private final int offset = freeOffset();
  private final Path directory;
  private final EmbeddedMariaDb database;

  Machine(Path directory, Path wildFlyZip) throws IOException {
    this.directory = directory.toRealPath();
    String java = System.getProperty("java.home");
    environment.put("JBOSS_HOME", home().toString());
    environment.put("JAVA_HOME", java);
    environment.put("PATH", java + "/bin:" + System.getenv("PATH"));
    environment.put("JDK_JAVA_OPTIONS", "-XX:TieredStopAtLevel=1 -XX:ReservedCodeCacheSize=240m");
    environment.put("RESTANTE_KEYS_FILE", this.directory.resolve("keys.json").toString());
    environment.put("RESTANTE_KEYS_CREATE", "true");
    environment.put("RESTANTE_ADMIN_TOKEN", token);
    environment.put("RESTANTE_AMQP_WEBSOCKET", "true");
    run(
        """
        unzip -q '%s'
        mv wildfly-*.Final wildfly
        sed -i 's/<port>9990</<port>%d</' wildfly/bin/jboss-cli.xml
        cp '%s' restante.ear
        cp -r '%s' restante-cli
        chmod +x restante-cli/configure.sh
        zip -qrm0 restante-jms-config-0-cli.zip restante-cli
        """
            .formatted(
                wildFlyZip.toAbsolutePath(),
                managementPort(),
                System.getProperty("restante.ear"),
                Path.of("../jms-config/target/cli").toRealPath()));
    database =
        EmbeddedMariaDb.in(directory.resolve("mariadb"))
            .bufferPool("128M")
            .option("--debug-no-sync")
            .statement("CREATE DATABASE IF NOT EXISTS shop")
            .statement("GRANT ALL ON shop.* TO restante@127.0.0.1")
            .start();
    environment.putAll(database.serverEnvironment());
    StopAtExit.register(this::close);
  }

  /** Returns an offset at which all ports of a server are free. */
  static int freeOffset() {
    return Ports.offset(HTTP, MANAGEMENT, 8443, 8009, 3528, 3529, 4712, 4713);
  }

  /** Returns the variables of later scripts. The caller may change them. */
  Map<String, String> environment() {
    return environment;
  }

  Path home() {
    return directory.resolve("wildfly");
  }

  String token() {
    return token;
  }

  EmbeddedMariaDb database() {
    return database;
  }

  int offset() {
    return offset;
  }

  /** Returns the port to which {@code jboss-cli.sh} connects by default. */
  int managementPort() {
    return MANAGEMENT + offset;
  }

  Node node(int portOffset) {
    return new Node(URI.create("http://127.0.0.1:" + (HTTP + portOffset)), token);
  }

  /** Runs a script that must succeed, and returns its output. */
  String run(String script) {
    return start(script, "command.log").awaitSuccess();
  }

  /** Runs lines of {@code jboss-cli.sh} that must succeed, and returns their output. */
  String cli(String commands) {
    return run(
        """
        cat > commands.cli <<'END'
        %s
        END
        "$JBOSS_HOME/bin/jboss-cli.sh" --connect --timeout=%d --file=commands.cli
        """
            .formatted(commands, LIMIT.toMillis()));
  }

  Program start(String script, String log) {
    return Program.of("sh", "-ec", script)
        .variables(environment)
        .in(directory)
        .output(directory.resolve(log))
        .limit(LIMIT)
        .start();
  }

  String read(String file) {
    try {
      return new String(Files.readAllBytes(directory.resolve(file)), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Kills the processes of this WildFly that have an argument, and waits for their end. */
  void kill(String argument) {
    List<ProcessHandle> processes = processesWith(argument);
    assertThat(processes).as("processes with %s", argument).isNotEmpty();
    processes.forEach(ProcessHandle::destroyForcibly);
    patiently().until(() -> processes.stream().noneMatch(ProcessHandle::isAlive));
  }

  @Override
  public void close() {
    // A controller can start another process just before it is killed.
    patiently()
        .until(
            () -> {
              List<ProcessHandle> processes = processesWith("");
              processes.forEach(ProcessHandle::destroyForcibly);
              return processes.isEmpty();
            });
    database.kill();
  }

  private List<ProcessHandle> processesWith(String argument) {
    return ProcessHandle.allProcesses().filter(process -> isOwnWith(process, argument)).toList();
  }

  /** Reads {@code /proc}, because {@link ProcessHandle#info} cuts a long command line. */
  private boolean isOwnWith(ProcessHandle process, String argument) {
    try {
      String line = read("/proc/" + process.pid() + "/cmdline");
      return line.contains(home() + "/jboss-modules.jar") && line.contains(argument);
    } catch (UncheckedIOException ended) {
      return false;
    }
  }
}
