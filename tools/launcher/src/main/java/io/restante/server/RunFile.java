package io.restante.server;

import static io.restante.server.Output.quoted;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The facts about a running Restante. They are in {@code run.json} for scripts, and in a summary
 * for people.
 */
final class RunFile {

  static final String DEMO_DOMAIN = "shop";

  private final Path file;
  private final WildFlyServer server;
  private final EmbeddedMariaDb database;
  private final String adminToken;

  RunFile(Path file, WildFlyServer server, EmbeddedMariaDb database, String adminToken) {
    this.file = file;
    this.server = server;
    this.database = database;
    this.adminToken = adminToken;
  }

  static void delete(Path file) {
    try {
      Files.deleteIfExists(file);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Writes the file. Only its owner can read it, because it contains a token and passwords. */
  void write() {
    Map<String, String> facts = new LinkedHashMap<>();
    facts.put("baseUrl", quoted(baseUrl()));
    facts.put("operatorUrl", quoted(operatorUrl()));
    facts.put("apiPageUrl", quoted(apiPageUrl()));
    facts.put("consoleUrl", quoted(server.consoleUri().toString()));
    facts.put("consoleUser", quoted(server.consoleUser()));
    facts.put("consolePassword", quoted(server.consolePassword()));
    facts.put("wildflyHome", quoted(server.homeDirectory().toString()));
    facts.put("adminToken", quoted(adminToken));
    facts.put("databaseUrl", quoted(database.jdbcUrl()));
    facts.put("databaseUser", quoted(database.user()));
    facts.put("databasePassword", quoted(database.password()));
    facts.put("pid", Long.toString(ProcessHandle.current().pid()));
    facts.put("serverPid", Long.toString(server.pid()));
    facts.put("databasePid", Long.toString(database.pid()));
    String lines =
        facts.entrySet().stream()
            .map(e -> "  " + quoted(e.getKey()) + ": " + e.getValue())
            .collect(Collectors.joining(",\n"));
    SecretFile.write(file, "{\n" + lines + "\n}\n");
  }

  /** Returns the summary that a person needs for the first steps, or to end a state that waits. */
  String summary(boolean demo, Distribution distribution, Dispatch state) {
    return """

        Restante is ready.

          Restante console  %6$s (sign in with the admin token)
          API page          %8$s
          Admin token       %5$s
          Base URL          %1$s
          WildFly console   %2$s (user %3$s, password in %4$s)
          Facts             %4$s

        %7$s
        Ctrl-C stops it.
        """
        .formatted(
            baseUrl(),
            server.consoleUri(),
            server.consoleUser(),
            file,
            adminToken,
            operatorUrl() + (demo ? "#/" + DEMO_DOMAIN : ""),
            nextSteps(distribution, state),
            apiPageUrl());
  }

  /** Returns one line for a shell. The JSON must have no apostrophe. */
  static String curlPost(String url, String token, String json) {
    String body = json == null ? "" : " -H 'Content-Type: application/json' -d '" + json + "'";
    return "curl -X POST " + url + " -H 'Authorization: Bearer " + token + "'" + body;
  }

  private String nextSteps(Distribution distribution, Dispatch state) {
    boolean ctl = distribution.isPacked();
    String setUp = ctl ? setUpOfCtl(distribution) : "";
    String confirm =
        ctl
            ? "restantectl restored --yes"
            : curlPost(baseUrl() + "/admin/restored", adminToken, "{}") + "; echo";
    String resume =
        ctl
            ? "restantectl resume installation"
            : curlPost(baseUrl() + "/admin/dispatch/resume", adminToken, null);
    return switch (state) {
      case RUNNING ->
          "Create a queue, send a message and receive it:\n\n"
              + setUp
              + (ctl ? stepsWithCtl() : stepsWithCurl());
      case PAUSED ->
          """
          The dispatch state is PAUSED, so Restante delivers nothing. To continue, resume:

          %s  %s
          """
              .formatted(setUp, resume);
      case RESTORED ->
          """
          The dispatch state is RESTORED: the database was restored, so Restante accepts no messages
          and delivers nothing. To continue, raise the sequences, and then resume:

          %s  %s
            %s
          """
              .formatted(setUp, confirm, resume);
    };
  }

  private String setUpOfCtl(Distribution distribution) {
    return """
          export RESTANTE_DATA_DIR=%s
          export PATH=%s:"$PATH"
        """
        .formatted(forShell(file.getParent()), forShell(distribution.directory().resolve("bin")));
  }

  private static String stepsWithCtl() {
    return """
          restantectl create queue hello
          restantectl send hello '{"item":"lamp"}'
          restantectl receive hello
        """;
  }

  private String stepsWithCurl() {
    return """
          QUEUE=%s/domains/main/queues/hello
          ADMIN='Authorization: Bearer %s'
          JSON='Content-Type: application/json'
          curl -X PUT $QUEUE -H "$ADMIN" -H "$JSON" -d '{}'; echo
          curl -X POST $QUEUE/messages -H "$ADMIN" -H "$JSON" \\
               -d '{"messageId":"first","payload":"Hello"}'; echo
          curl -X POST $QUEUE/receive -H "$ADMIN" -H "$JSON" -d '{}'; echo

        The message returns after 30 seconds unless you acknowledge it: see docs/guides/queues.md.
        To use the command line restantectl, build it once:

          ./mvnw -q -pl ctl -am package -DskipTests
          export RESTANTE_DATA_DIR=%s
          java -jar ctl/target/restantectl.jar --help
        """
        .formatted(baseUrl(), adminToken, forShell(file.getParent()));
  }

  private static String forShell(Path path) {
    return "'" + path.toString().replace("'", "'\\''") + "'";
  }

  private String operatorUrl() {
    return server.rootUri().resolve("operator/").toString();
  }

  private String apiPageUrl() {
    return operatorUrl() + "api/";
  }

  private String baseUrl() {
    return server.rootUri().resolve("v1").toString();
  }
}
