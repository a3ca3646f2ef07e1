package io.restante.release.archive;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.restante.junit.RestanteArchiveTest;
import io.restante.junit.TestRestante;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("system")
@RestanteArchiveTest(environment = "RESTANTE_JAVA_OPTS=-Dfleet.depot=north")
class NamedCallerIT {
  /** One test, because each has a server. */
  @Test
  void onlyApplicationsHaveNamesInCallsAndErrors(TestRestante restante, @TempDir Path directory)
      throws IOException {
    assertThat(
            restante.cli(
                "/core-service=platform-mbean/type=runtime:read-attribute(name=input-arguments)"))
        .contains("-Dfleet.depot=north");
    restante.queue("notes");
    restante.deploy(Fleet.write(Fleet.archive(), directory));
    assertThat(send(restante, "name=backend")).startsWith("UNAUTHENTICATED");

    String backend = restante.grant("backend", "queue:read", "queues/notes");
    String named = "backend (" + backend + ")";
    assertThat(send(restante, "name=backend")).startsWith("FORBIDDEN").contains(named);
    assertThat(send(restante, "id=" + backend)).startsWith("FORBIDDEN").contains(named);
    assertThat(send(restante, "user=backend")).startsWith("FORBIDDEN").contains(named);

    restante.grant("backend", "queue:enqueue", "queues/notes");
    assertThat(send(restante, "name=backend")).isEqualTo("sent");
    assertThat(restante.awaitMessage("notes").payload()).isEqualTo("1");

    restante.client().principals().disable(backend);
    assertThat(send(restante, "name=backend")).startsWith("UNAUTHENTICATED");

    String bob = restante.device("bob").principalId();
    restante.grant("device:main:bob", "queue:read", "queues/notes");
    assertThat(send(restante, "name=device:main:bob"))
        .startsWith("UNAUTHENTICATED")
        .doesNotContain("bob");
    assertThat(send(restante, "id=" + bob)).contains(bob).doesNotContain("bob");
    assertThat(send(restante, "user=device:main:bob")).contains(bob).doesNotContain("bob");
  }

  private static String send(TestRestante restante, String query) throws IOException {
    try (InputStream response = restante.url("/fleet/send?" + query).toURL().openStream()) {
      return new String(response.readAllBytes(), UTF_8);
    }
  }
}
