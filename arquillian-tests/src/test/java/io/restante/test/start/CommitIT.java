package io.restante.test.start;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.RestClient;
import io.restante.test.harness.TestServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A node shows its commit wherever it shows its version. */
class CommitIT {
  private final RestClient admin = TestDomain.newDomain().admin();

  /** Is empty for sources that name no commit. The fields are then absent. */
  private String commit;

  @BeforeEach
  void readTheCommitOfTheBuild() throws IOException {
    commit =
        Files.readString(Path.of("../tools/build-info/target/classes/META-INF/restante-commit"));
  }

  @Test
  void answersWithTheVersionHaveTheCommit() {
    RestClient health = RestClient.at(TestServer.rootUri().resolve("health"));

    assertThat(commitIn(health.get("/live").json())).isEqualTo(commit);
    assertThat(commitIn(health.get("/ready").json())).isEqualTo(commit);
    assertThat(commitIn(admin.get("/whoami").json())).isEqualTo(commit);
    assertThat(commitIn(admin.get("/operator").json())).isEqualTo(commit);
  }

  @Test
  void theListOfNodesHasTheCommit() {
    await()
        .atMost(Duration.ofSeconds(30))
        .untilAsserted(
            () -> {
              Timers.trigger("report the readiness of this node");
              assertThat(admin.get("/admin/nodes").expect(200).json().path("nodes"))
                  .anyMatch(node -> node.path("checks").has(0) && commitIn(node).equals(commit));
            });
  }

  @Test
  void theStartLineHasTheCommit() throws IOException {
    assertThat(Files.readAllLines(TestServer.process().serverLog(), ISO_8859_1))
        .anyMatch(
            line -> line.contains(commit) && line.matches(".* Restante \\S+ started on .* s."));
  }

  private static String commitIn(JsonNode answer) {
    return answer.path("commit").asText();
  }
}
