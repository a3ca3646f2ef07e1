package io.restante.release;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Builds the image with Buildah on a Debian with a JRE, and runs it as docs/operations/container.md
 * does. The containers have the network of a {@link DebianMachine}, which has only loopback.
 */
@Tag("system")
class ContainerIT {

  private static final String BUILDAH =
      "BUILDAH_ISOLATION=chroot buildah --storage-driver vfs --root \"$PWD/storage\" --runroot \"$PWD/run\" ";
  private static final String TOKEN = "rst_the-first-administrator";

  /** A server that listens only on 127.0.0.1 does not answer here, nor at a published port. */
  private static final String ROOT = "http://127.0.0.2:8080/restante";

  private static final String MAILBOX = ROOT + "/v1/domains/main/mailboxes/bob";

  @TempDir static Path directory;

  private static DebianMachine machine;
  private static Page page;

  @BeforeAll
  static void buildImage() throws Exception {
    machine = DebianMachine.boot(directory);
    page = Page.read("container.md");
    machine.run(Page.read("install.md").script("Installation"));
    buildah("from --name debian scratch");
    buildah("add --quiet debian '" + DebianMachine.FOLDER + "' /");
    buildah("commit --quiet --rm debian base");
    machine.startBeside("unzip -q '" + Release.ZIP + "'").awaitExit(0);
    assertThat(page.script("Build the image")).isEqualTo("podman build -t restante .");
    buildah("build --pull-never --build-arg BASE_IMAGE=base -t restante " + Release.SERVER);
  }

  @AfterAll
  static void halt() throws Exception {
    machine.halt();
  }

  @Test
  void envelopeOutlastsAStopAndAMissingKeyFileEndsTheStart() throws Exception {
    machine.run(Page.read("install.md").script("1. Create the database"));
    String variables =
        " -e RESTANTE_DB_URL=jdbc:mariadb://127.0.0.1:3306/restante -e RESTANTE_NODE=node1 -e RESTANTE_DB_PASSWORD="
            + machine.run("printf %s $DB_PASSWORD");
    JsonNode image =
        new ObjectMapper().readTree(buildah("inspect --type image restante")).at("/OCIv1/config");
    String command =
        String.join(" ", image.path("Cmd").valueStream().map(JsonNode::asText).toList());
    buildah("from --name node restante");
    assertThat(buildah("run node id -u")).isEqualTo("10001\n");

    Command node =
        start(
            variables + " -e RESTANTE_KEYS_CREATE=true -e RESTANTE_ADMIN_TOKEN=" + TOKEN,
            "node",
            command);
    node.awaitOutput("started on node1");
    submitEnvelope(TOKEN);
    assertThat(terminate(node)).contains("WFLYSRV0050").doesNotContain(" ERROR ");

    node = start(variables, "node", command);
    node.awaitOutput("started on node1");
    assertThat(curl(TOKEN, MAILBOX + "/envelopes")).contains("aGVsbG8=");
    terminate(node);

    buildah("run node rm keys.json");
    assertThat(start(variables, "node", command).awaitExit(2))
        .contains("The node does not start", "/var/lib/restante/keys.json", "an existing key file");
  }

  @Test
  void commandOfThePageTriesRestanteWithTheEmbeddedDatabase() throws Exception {
    String command = Page.find(" restante (restante .*)", page.script("Try it"));
    buildah("from --name trial restante");

    Command trial = start("", "trial", command);
    trial.awaitOutput("Ctrl-C stops it");
    String token = Page.find("Admin token +(\\S+)", trial.output());
    submitEnvelope(token);

    assertThat(curl(token, MAILBOX + "/envelopes")).contains("aGVsbG8=");
    assertThat(curl(token, ROOT + "/operator/api/")).contains("Restante REST API");
    assertThat(terminate(trial)).contains("Stopping MariaDB", "Stopped");
  }

  @Test
  void composeAcceptsTheFileAndNamesAMissingPassword() throws Exception {
    String config =
        "'%s/docker-compose' --file %s/compose.yaml config"
            .formatted(Release.TOOLS, Release.SERVER);

    Map<String, String> restore =
        Map.of(
            "MARIADB_ROOT_PASSWORD", "known",
            "RESTANTE_DB_PASSWORD", "secret",
            "RESTANTE_DB_URL", "jdbc:mariadb://mariadb:3306/restante_restored",
            "RESTANTE_START_RESTORED", "true");

    assertThat(Command.script(config, restore, directory).awaitExit(0))
        .contains("MARIADB_PASSWORD: secret", "RESTANTE_DB_PASSWORD: secret")
        .contains("MARIADB_ROOT_PASSWORD: known", "--max-prepared-stmt-count=120000")
        .contains("/restante_restored", "RESTANTE_START_RESTORED: \"true\"")
        .doesNotContainIgnoringCase("warn");
    assertThat(Command.script(config, Map.of("MARIADB_ROOT_PASSWORD", "x"), directory).awaitExit(1))
        .contains("Set RESTANTE_DB_PASSWORD");
  }

  /** Debian's Podman and Buildah know no registry for a short name. */
  @Test
  void imagesHaveFullNames() throws IOException {
    assertThat(Files.readString(Release.PROJECT.resolve("release/src/main/zip/Containerfile")))
        .contains("BASE_IMAGE=docker.io/");
    assertThat(
            Files.readString(Release.PROJECT.resolve("release/src/main/zip/Containerfile.mariadb")))
        .contains("FROM docker.io/", "--from=docker.io/");
  }

  private static String buildah(String arguments) throws Exception {
    return machine.startBeside(BUILDAH + arguments).awaitExit(0);
  }

  /** No hosts file has the name of the container. */
  private static Command start(String options, String container, String command)
      throws IOException {
    return machine.startBeside(
        BUILDAH
            + "run --no-hosts --hostname unknown-host %s %s -- %s"
                .formatted(options, container, command));
  }

  /** Sends SIGTERM to the first process of a container, as an engine does. */
  private static String terminate(Command container) throws Exception {
    ProcessHandle launcher =
        container
            .process()
            .descendants()
            .filter(
                process ->
                    process.info().commandLine().orElse("").contains("io.restante.server.Launcher"))
            .findFirst()
            .orElseThrow();
    assertThat(Files.getAttribute(Path.of("/proc/" + launcher.pid()), "unix:uid"))
        .isEqualTo(10_001);
    launcher.destroy();
    return container.awaitExit(143);
  }

  private static void submitEnvelope(String token) throws Exception {
    curl(token, "--retry 60 --retry-delay 1 --retry-all-errors " + ROOT + "/health/ready");
    curl(token, "-X PUT -d {} " + MAILBOX);
    curl(token, "-d '{\"messageId\":\"1\",\"body\":\"aGVsbG8=\"}' " + MAILBOX + "/envelopes");
  }

  private static String curl(String token, String arguments) throws Exception {
    return machine.run(
        "curl -sS --fail-with-body -H 'Content-Type: application/json' --oauth2-bearer %s %s"
            .formatted(token, arguments));
  }
}
