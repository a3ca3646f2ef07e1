package io.restante.test.transfer.peer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.restante.server.WildFlyServer;
import io.restante.test.harness.OnOwnServer;
import io.restante.test.harness.OwnServer;
import io.restante.test.harness.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Iterator;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the commands of "Two installations with TLS" in docs/operations/security.md. */
@Tag("system")
@OnOwnServer
class TwoInstallationsGuideIT {
  private static final Pattern SECTION =
      Pattern.compile("(?s)\n## Two installations with TLS\n.*?\n## ");
  private static final Pattern BLOCK = Pattern.compile("(?s)```sh\n(.*?)```");
  private static final Pattern VARIABLE = Pattern.compile("(?m)^(\\w+)='(.*)'$");

  @TempDir private Path directory;
  private final Map<String, String> variables = new HashMap<>();

  @Test
  void messageFromParisArrivesInBerlin() throws Exception {
    String section =
        SECTION
            .matcher(Files.readString(Path.of("../docs/operations/security.md")))
            .results()
            .findFirst()
            .orElseThrow()
            .group();
    Iterator<String> blocks =
        BLOCK.matcher(section).results().map(block -> block.group(1)).iterator();

    run(blocks.next());
    try (OwnServer berlin = startWithEnvironmentFile()) {
      serveTls(berlin.node(0));
      int portOffset = berlin.node(0).httpPort() - 8080;
      String token = run(blocks.next()).strip();
      assertThat(token).startsWith("rst_");
      run(blocks.next().replace("rst_…", token).replace(":8443", ":" + (8443 + portOffset)));

      try (OwnServer paris = startWithEnvironmentFile()) {
        run(blocks.next());

        String check = blocks.next();
        await()
            .atMost(Transfer.LIMIT)
            .untilAsserted(
                () -> assertThat(run(check)).contains("lastAcceptedAt").doesNotContain("failing"));
        berlin.admin(0).get("/domains/main/queues/orders/messages/paris.test-1").expect(200);
        assertThat(Files.readString(paris.node(0).serverLog())).doesNotContain(token);
      }
    }
    assertThat(blocks).isExhausted();
  }

  /**
   * Starts an installation with the variables that the guide has written. Later commands call it.
   */
  private OwnServer startWithEnvironmentFile() throws IOException {
    Path file = directory.resolve("environment");
    OwnServer.Builder builder = OwnServer.builder();
    VARIABLE
        .matcher(Files.readString(file))
        .results()
        .forEach(line -> builder.environment(line.group(1), line.group(2)));
    Files.delete(file);
    OwnServer server = builder.start();
    server.admin(0).put("/domains/main", "{}");
    variables.put("BASE", server.baseUri(0).toString());
    variables.put("ADMIN", "Authorization: Bearer " + server.adminToken());
    variables.put("JSON", "Content-Type: application/json");
    return server;
  }

  /** Applies the script that {@code configure.sh} applies if the server has a certificate. */
  private void serveTls(WildFlyServer node) throws Exception {
    variables.put("JBOSS_HOME", node.homeDirectory().toString());
    run(
        "sh \"$JBOSS_HOME/bin/jboss-cli.sh\" --connect --controller=localhost:"
            + node.managementPort()
            + " --file=../jms-config/src/main/cli/90-tls.cli");
    node.restart().awaitReady();
  }

  /** Runs commands in a shell, and returns their output. */
  private String run(String commands) throws Exception {
    String script =
        commands
            .replace("/etc/restante", directory.toString())
            .replace("berlin.example", "localhost");
    return Program.of("bash", "-euo", "pipefail", "-c", script)
        .variables(variables)
        .firstOnPath(Program.JDK)
        .run();
  }
}
