package io.restante.test.jms;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.server.Distribution;
import io.restante.server.WildFlyHome;
import io.restante.test.compatibility.Baseline;
import io.restante.test.compatibility.ReleasedBuild;
import io.restante.test.harness.OnOwnServer;
import io.restante.test.harness.OwnServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** This EAR serves beans on a server that still has the adapter and the driver of a release. */
@OnOwnServer
class ReleasedModulesIT {
  private static final Baseline WITH_ONE_POOL = new Baseline("915ec8f3");

  static Stream<Baseline> releases() throws IOException {
    return Baseline.all().stream()
        .filter(release -> Files.exists(release.file(ReleasedApplicationsIT.ARCHIVE)));
  }

  @ParameterizedTest
  @MethodSource("releases")
  void beansWork(Baseline release, @TempDir Path modules) throws IOException {
    try (OwnServer own = serverOf(release, modules).script("93-default-jms").start();
        Application application = Application.on(own)) {
      application.bean("maxSession=1").deploy();
      List<String> texts = List.of(application.send("once"), application.send("next"));

      application.awaitState(texts.get(1), "ACKED");

      assertThat(application.rows()).isEqualTo(texts);
      assertThat(application.takeReplies()).isEqualTo(texts);
      assertThat(application.listed().path("slots").asInt()).isOne();
      assertThat(application.control("/send?text=t&name=other")).containsExactly("SENT");
      assertThat(
              Files.readString(own.node(0).serverLog())
                  .contains("lacks the datasource RestanteOwnDS"))
          .isEqualTo(release.equals(WITH_ONE_POOL));
    }
  }

  /** Returns a server with the modules of a release, which it keeps in the directory. */
  static OwnServer.Builder serverOf(Baseline release, Path modules) throws IOException {
    copyModules(release, modules);
    OwnServer.Builder server = OwnServer.builder().change(0, node -> node.modules(modules));
    return release.equals(WITH_ONE_POOL) ? server.script("back-to-release-4") : server;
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
