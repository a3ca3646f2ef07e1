package io.restante.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AdapterLinkTest {
  @Test
  void plainPathNeedsNoLink() {
    assertThat(AdapterLink.moduleDirectory(Path.of("/opt/wildfly-39.0.1"))).isEmpty();
  }

  @Test
  void moduleBelowASpaceIsReachedByAPlainPath(@TempDir Path directory) throws IOException {
    Path home = directory.resolve("My Projects");
    Path module = Files.createDirectories(home.resolve("modules/io/restante/jms"));

    Path link = AdapterLink.moduleDirectory(home).orElseThrow().resolve("io/restante/jms");

    assertThat(link.toUri().toString()).doesNotContain("%");
    assertThat(link.toRealPath()).isEqualTo(module.toRealPath());
  }
}
