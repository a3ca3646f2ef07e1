package io.restante.junit;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.restante.client.json.JsonObject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * A run of {@code bin/restante dev} on a temporary directory. It ends with this JVM, also if the
 * JVM is killed: the end of the JVM closes the input of a shell, which then stops the server.
 */
final class DevServer {
  /** The launcher ends earlier by itself if the start makes no progress. */
  private static final Duration START_LIMIT = Duration.ofMinutes(30);

  private static final Duration STOP_LIMIT = Duration.ofMinutes(5);

  /** The data stays after a failed start, for its logs. A stop by a signal has the code 143. */
  private static final String SCRIPT =
      """
      trap '' INT
      exec 3<&0
      sh "$1" dev --data-dir "$2" --port "$3" &
      server=$!
      { read -r _ <&3; kill "$server" 2>/dev/null; } &
      wait "$server"
      [ $? -eq 143 ] && rm -rf -- "$2"
      """;

  /** Tests end before the optimizing compiler has paid off. */
  static final String SHORT_LIVED =
      "-XX:TieredStopAtLevel=1 -XX:ReservedCodeCacheSize=240m -XX:+UseSerialGC";

  private static final String MARIADB = "RESTANTE_MARIADB";

  private final Path data;
  private final Path output;

  /** If it were collected, the input of the shell would close. */
  private final Process shell;

  private JsonObject facts;

  /** Starts the server with further environment variables, and returns at once. */
  DevServer(Path program, Map<String, String> variables) throws IOException {
    data = Files.createTempDirectory("restante-test-");
    output = data.resolve("output.log");
    ProcessBuilder command =
        new ProcessBuilder(
                "sh", "-c", SCRIPT, "sh", program.toString(), data.toString(), freePort())
            .redirectErrorStream(true)
            .redirectOutput(output.toFile());
    // The variables of the application are not meant for the server.
    command.environment().keySet().removeIf(name -> name.startsWith("RESTANTE_"));
    Options.get("mariadb")
        .or(() -> Optional.ofNullable(System.getenv(MARIADB)))
        .ifPresent(choice -> command.environment().put(MARIADB, choice));
    command.environment().put("JAVA_HOME", System.getProperty("java.home"));
    command.environment().putAll(variables);
    command.environment().merge("RESTANTE_JAVA_OPTS", SHORT_LIVED, (own, ours) -> ours + " " + own);
    shell = command.start();
  }

  /** Waits until the server is ready, and returns its {@code run.json}. */
  JsonObject awaitReady() throws IOException, InterruptedException {
    long begun = System.nanoTime();
    while (!Files.readString(output, ISO_8859_1).contains("Restante is ready.")) {
      if (shell.waitFor(50, TimeUnit.MILLISECONDS)
          || System.nanoTime() - begun > START_LIMIT.toNanos()) {
        throw new IllegalStateException(
            "Restante has not started. Its logs are in %s.%n%s"
                .formatted(data, new String(Files.readAllBytes(output), UTF_8)));
      }
    }
    facts = JsonObject.parse(Files.readString(data.resolve("run.json")));
    return facts;
  }

  JsonObject facts() {
    return facts;
  }

  Path data() {
    return data;
  }

  Path log() {
    return data.resolve("wildfly/log/server.log");
  }

  int managementPort() {
    return URI.create(facts.text("consoleUrl")).getPort();
  }

  /** Stops the server, and waits until its data is deleted. */
  void stop() {
    try {
      shell.getOutputStream().close();
      if (!shell.waitFor(STOP_LIMIT.toSeconds(), TimeUnit.SECONDS)) {
        throw new IllegalStateException("Restante has not stopped. Its logs are in " + data + ".");
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      // The server still stops, but the test does not wait for it.
      Thread.currentThread().interrupt();
    }
  }

  /** The server would take 8080, which the application may need. */
  private static String freePort() throws IOException {
    try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      return Integer.toString(socket.getLocalPort());
    }
  }
}
