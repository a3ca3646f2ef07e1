package io.restante.server;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the launcher of {@code -Prun} and {@code bin/restante dev}, and does what it prints. */
@Tag("slow")
class RunFileIT {

  private static final Pattern CURL =
      Pattern.compile("curl -X POST (\\S+) -H 'Authorization: ([^']+)'(?:.* -d '([^']+)')?");

  @TempDir Path directory;

  private Process launcher;

  @AfterEach
  void stop() throws InterruptedException {
    List<ProcessHandle> servers = launcher.descendants().toList();
    launcher.destroy();
    if (!launcher.waitFor(3, TimeUnit.MINUTES)) {
      launcher.destroyForcibly();
      servers.forEach(ProcessHandle::destroyForcibly);
    }
  }

  /** One test has all steps, because a start is expensive. */
  @Test
  void restoredInstallationStaysUpAndContinuesWithThePrintedCommands() throws Exception {
    start(Map.of("RESTANTE_START_RESTORED", "true"), "-Drestante.demo");
    awaitOutput("Ctrl-C stops it.");

    assertThat(output())
        .contains("Restante is ready.", "The dispatch state is RESTORED")
        .contains(fact("operatorUrl") + "#/shop")
        .doesNotContain(fact("databasePassword"), fact("consolePassword"));
    assertThat(fact("operatorUrl")).endsWith("/restante/operator/");
    assertThat(fact("apiPageUrl")).endsWith("/restante/operator/api/");
    assertThat(fact("databaseUrl")).matches("jdbc:mariadb://127.0.0.1:\\d+/restante");
    URI hello = URI.create(fact("baseUrl") + "/domains/main/mailboxes/hello");
    assertThat(Http.put(hello, fact("adminToken"), "{}").statusCode())
        .as("the launcher has written nothing yet")
        .isEqualTo(201);
    execute("UPDATE mailbox SET inconsistent_since = UTC_TIMESTAMP(3)");

    assertThat(runPrinted("/admin/restored")).isEqualTo(200);
    assertThat(runPrinted("/admin/dispatch/resume")).isEqualTo(204);

    awaitOutput("The dispatch state is RUNNING");
    assertThat(output()).contains("RECOVERY_REQUIRED").doesNotContain("The demo does not run");
    assertThat(runPrinted("/admin/check/repair")).isEqualTo(200);
    assertThat(Http.put(hello, fact("adminToken"), "{}").statusCode()).isEqualTo(200);
    URI ofShop = URI.create(fact("baseUrl") + "/domains/shop/queues/shipping");
    assertThat(Http.put(ofShop, fact("adminToken"), "{}").statusCode()).isEqualTo(200);
  }

  @Test
  void startAfterTheErasureOfTheAdministratorGivesAWorkingToken() throws Exception {
    start(Map.of());
    awaitOutput("Ctrl-C stops it.");
    String first = fact("adminToken");
    // This is what the erasure of its principal leaves of a token.
    execute("DELETE FROM access_token");
    stop();

    start(Map.of());
    awaitOutput("Ctrl-C stops it.");

    URI hello = URI.create(fact("baseUrl") + "/domains/main/mailboxes/hello");
    assertThat(output()).contains("The admin token is no longer valid", fact("adminToken"));
    assertThat(Http.put(hello, first, "{}").statusCode()).isEqualTo(401);
    assertThat(Http.put(hello, fact("adminToken"), "{}").statusCode()).isEqualTo(200);
    assertThat(read("data/admin-token")).isEqualTo(fact("adminToken"));
  }

  private void start(Map<String, String> environment, String... options) throws IOException {
    ProcessBuilder command =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin/java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                "-D" + Distribution.PROPERTY + "=" + Distribution.current().directory(),
                "-Drestante.ear=" + System.getProperty("restante.ear"),
                "-Drestante.data.dir=" + directory.resolve("data"),
                "-Drestante.http.port=" + Ports.free())
            .redirectErrorStream(true)
            .redirectOutput(directory.resolve("output").toFile());
    command.command().addAll(List.of(options));
    command.command().add(RunRestante.class.getName());
    command.environment().putAll(environment);
    command.environment().put("RESTANTE_JAVA_OPTS", String.join(" ", WildFlyHome.SHORT_LIVED));
    launcher = command.start();
  }

  /** Sends the request of the printed command with this path. Returns its status. */
  private int runPrinted(String path) throws Exception {
    Matcher curl =
        CURL.matcher(
            output().lines().filter(l -> l.contains(path + " -H")).findFirst().orElseThrow());
    assertThat(curl.find()).isTrue();
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create(curl.group(1))).header("Authorization", curl.group(2));
    if (curl.group(3) == null) {
      request.POST(BodyPublishers.noBody());
    } else {
      request
          .header("Content-Type", "application/json")
          .POST(BodyPublishers.ofString(curl.group(3)));
    }
    return HttpClient.newHttpClient().send(request.build(), BodyHandlers.discarding()).statusCode();
  }

  private void execute(String sql) throws SQLException {
    try (Connection connection =
            DriverManager.getConnection(
                fact("databaseUrl"), fact("databaseUser"), fact("databasePassword"));
        Statement statement = connection.createStatement()) {
      statement.executeUpdate(sql);
    }
  }

  private void awaitOutput(String text) {
    Waiting.until(WildFlyServer.START_LIMIT, () -> output().contains(text) || !launcher.isAlive());
    assertThat(output()).contains(text);
  }

  private String output() {
    return read("output");
  }

  private String fact(String field) {
    Matcher value = Pattern.compile("\"" + field + "\": \"(.*)\"").matcher(read("data/run.json"));
    assertThat(value.find()).as(field).isTrue();
    return value.group(1);
  }

  private String read(String file) {
    try {
      return Files.readString(directory.resolve(file), ISO_8859_1);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
