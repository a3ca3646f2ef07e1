package io.restante.release;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.restante.server.Ports;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Uses the files of a release outside the repository, beside {@code bin/restante dev} of its zip.
 */
@Tag("system")
class ReleaseFilesIT {

  private static final ObjectMapper JSON = new ObjectMapper();
  private static final String TARBALL = "restante-device-" + Release.VERSION + ".tgz";
  private static final int OFFSET = Ports.offset(8080, 8443, 9990);

  @TempDir static Path directory;

  private static Path zip;
  private static Command server;
  private static JsonNode facts;

  @BeforeAll
  static void startServer() throws Exception {
    Command.script("unzip -q \"$ZIP\"", Map.of("ZIP", Release.ZIP.toString()), directory)
        .awaitExit(0);
    zip = directory.resolve(Release.SERVER);
    server = Command.script("exec bin/restante dev --port-offset " + OFFSET, Map.of(), zip);
    server.awaitOutput("Ctrl-C stops it");
    facts = JSON.readTree(zip.resolve(".restante/run.json").toFile());
  }

  @AfterAll
  static void stopServer() throws Exception {
    server.process().destroy();
    server.awaitExit(143);
  }

  @Test
  void offsetHasMovedAllPorts() throws Exception {
    assertThat(server.output())
        .contains("http://localhost:%d/restante/operator/api/".formatted(8080 + OFFSET));
    assertThat(
            curl("--insecure https://127.0.0.1:%d/restante/health/live".formatted(8443 + OFFSET)))
        .contains("UP");
    assertThat(curl("http://127.0.0.1:%d/prometheus".formatted(9990 + OFFSET)))
        .contains("restante_");
  }

  @Test
  void zipRunsTheMessenger() throws Exception {
    String start = Page.find("(?m)^(node .*)", Files.readString(zip.resolve("README.md")));
    Command messenger = Command.script("exec " + start + " --port 0", Map.of(), zip);
    try {
      messenger.awaitOutput("in two tabs");
      String address = Page.find("Open (\\S+)", messenger.output());
      String envelopes = address + "restante/v1/domains/messenger/mailboxes/bob/envelopes";
      String alice =
          JSON.readTree(curl("-X PUT " + address + "devices/alice")).path("token").asText();
      String bob = JSON.readTree(curl("-X PUT " + address + "devices/bob")).path("token").asText();

      curl(
          "--oauth2-bearer %s --json '{\"messageId\":\"1\",\"body\":\"aGk=\"}' %s"
              .formatted(alice, envelopes));

      assertThat(curl("--oauth2-bearer " + bob + " " + envelopes)).contains("aGk=");
      assertThat(curl(address + "{,page.mjs,store.mjs,style.css,client/js/restante-device.mjs}"))
          .contains("export class Device");
    } finally {
      messenger.process().destroy();
    }
  }

  @Test
  void emptyNpmProjectUsesTheTarballWithItsTypes(@TempDir Path project) throws Exception {
    Path tarball = Release.FOLDER.resolve(TARBALL);
    assertThat(zip.resolve("client/js/" + TARBALL)).hasSameBinaryContentAs(tarball);

    Command.script(
            "npm init --yes; npm install --offline --no-audit --no-fund \"$TARBALL\"; node \"$TESTS/installed-package.mjs\"",
            Map.of(
                "TARBALL", tarball.toString(),
                "TESTS", Release.PROJECT.resolve("client/js/test").toString(),
                "BASE", facts.path("baseUrl").asText(),
                "ADMIN_TOKEN", facts.path("adminToken").asText()),
            project)
        .awaitExit(0);

    JsonNode installed =
        JSON.readTree(project.resolve("node_modules/restante-device/package.json").toFile());
    assertThat(installed.path("version").asText()).isEqualTo(Release.VERSION);
  }

  @Test
  void emptyMavenProjectUsesTheClient(@TempDir Path project) throws Exception {
    Command program =
        EmptyMavenProject.compile(project, Release.FOLDER.resolve("maven"))
            .start(facts.path("baseUrl").asText(), facts.path("adminToken").asText());
    try {
      program.awaitOutput("{\"item\":\"lamp\"}");
    } finally {
      program.process().getOutputStream().close();
    }

    program.awaitExit(0);
  }

  private static String curl(String arguments) throws Exception {
    return Command.script("curl -sS --fail-with-body " + arguments, Map.of(), directory)
        .awaitExit(0);
  }
}
