package io.restante.test.jms;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.restante.server.Distribution;
import io.restante.server.WildFlyHome;
import io.restante.test.compatibility.Baseline;
import io.restante.test.compatibility.ReleasedBuild;
import io.restante.test.harness.OnOwnServer;
import io.restante.test.harness.OwnServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** This EAR does not start on a server that would commit beside XA as the last release did. */
@OnOwnServer
class ReleasedModulesIT {

  @Test
  void nodeNeedsTheModulesAndTheScriptsOfThisRelease(@TempDir Path modules) throws IOException {
    try (OwnServer own = serverOf(Baseline.PREVIOUS, modules).build()) {
      assertThatThrownBy(own::startMissing)
          .hasMessageContainingAll("earlier driver", "configure.sh apply");
    }
    try (OwnServer own = OwnServer.builder().script("test-no-commit-markable").build()) {
      assertThatThrownBy(own::startMissing)
          .hasMessageContainingAll("no commit-markable resource", "configure.sh apply");
    }
    try (OwnServer own = OwnServer.builder().script("test-no-own-pool").build()) {
      assertThatThrownBy(own::startMissing)
          .hasMessageContainingAll("RestanteOwnDS", "configure.sh apply");
    }
  }

  /** Returns a server with the modules of a release, which it keeps in the directory. */
  static OwnServer.Builder serverOf(Baseline release, Path modules) throws IOException {
    copyModules(release, modules);
    return OwnServer.builder().change(0, node -> node.modules(modules));
  }

  private static void copyModules(Baseline release, Path modules) throws IOException {
    // This installs the modules of this build.
    WildFlyHome.of(Distribution.current());
    Path installed = Distribution.current().directory().resolve("wildfly/modules");
    try (Stream<Path> files = Files.walk(installed.resolve("io/restante"))) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        Path copy = modules.resolve(installed.relativize(file));
        Path released = ReleasedBuild.file(release, file.getFileName().toString());
        Files.createDirectories(copy.getParent());
        Files.copy(Files.exists(released) ? released : file, copy);
      }
    }
  }
}
