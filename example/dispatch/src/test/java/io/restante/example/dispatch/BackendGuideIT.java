package io.restante.example.dispatch;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.client.request.PrincipalRequests;
import io.restante.junit.RestanteArchiveTest;
import io.restante.junit.TestRestante;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the blocks "sh" of the guide in one shell, and expects its blocks "text" in the output. The
 * test replaces the blocks "shell", which start the server and deploy the WAR. A copy of the
 * example does not need this class.
 */
@Tag("system")
@RestanteArchiveTest
class BackendGuideIT {
  private static final String START =
      """
      set -eu
      cd ../..
      restantectl() { "$JAVA" -jar ctl/target/restantectl.jar "$@"; }
      """;

  @Test
  void commandsOfTheGuideDoWhatItSays(TestRestante restante, @TempDir Path data) throws Exception {
    Backend backend = Backend.deploy(restante);
    Program shell =
        new Program(
            Map.of(
                "RESTANTE_URL", restante.endpoint(),
                "RESTANTE_TOKEN", restante.token(),
                "JAVA", Backend.JAVA,
                "BASE", restante.endpoint(),
                "DATA", data.toString()));

    List<String> output = shell.run("bash", "-c", START + String.join("", blocks("sh")));

    assertThat(String.join("\n", output) + "\n")
        .containsSubsequence(blocks("text"))
        .contains("REPLACED");
    backend.awaitJob("4711", "outcome", "ACKNOWLEDGED");
    backend.awaitJob("4711", "receipt", "Signed by Kim");
    PrincipalRequests principals = restante.client().principals();
    String monitor = principals.list("monitor").iterator().next().text("principalId");
    assertThat(principals.tokens(monitor))
        .extracting(token -> token.has("revokedAt"))
        .containsExactlyInAnyOrder(true, false);
  }

  private static List<String> blocks(String language) throws IOException {
    return Pattern.compile("(?s)```" + language + "\\R(.*?)```")
        .matcher(Files.readString(Path.of("../../docs/guides/backend.md")))
        .results()
        .map(block -> block.group(1))
        .toList();
  }
}
