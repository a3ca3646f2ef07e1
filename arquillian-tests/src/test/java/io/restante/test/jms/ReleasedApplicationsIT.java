package io.restante.test.jms;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.compatibility.Baseline;
import io.restante.test.harness.Management;
import io.restante.test.harness.RestClient;
import io.restante.test.harness.TestServer;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.util.List;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The application archive of each release answers on this build as it did on the release. */
@Tag("slow")
class ReleasedApplicationsIT {
  static final String ARCHIVE = "application.war";
  static final String ANSWERS = "application.txt";

  @ParameterizedTest
  @MethodSource("io.restante.test.jms.ReleasedModulesIT#releases")
  void onlyTheListedCorrectionsDiffer(Baseline release) throws IOException {
    List<String> recorded = Files.readAllLines(release.file(ANSWERS));

    assertThat(answers(release, TestServer.management(), TestServer.rootUri()))
        .hasSameSizeAs(recorded)
        .filteredOn(answer -> !recorded.contains(answer))
        .containsExactlyInAnyOrderElementsOf(release.exceptions("application"));
  }

  /** Deploys the archive of a release, and returns a line for each of its cases. */
  static List<String> answers(Baseline release, Management server, URI root) {
    server.deploy(ShrinkWrap.createFromZipFile(WebArchive.class, release.file(ARCHIVE).toFile()));
    try {
      RestClient servlet = RestClient.at(root.resolve("/application"));
      return servlet
          .get("/")
          .expect(200)
          .text()
          .lines()
          .map(name -> name + ": " + servlet.get("/" + name).expect(200).text())
          .toList();
    } finally {
      server.remove(ARCHIVE);
    }
  }
}
