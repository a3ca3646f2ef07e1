package io.restante.test.jms;

import static io.restante.test.harness.Program.patiently;
import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.compatibility.Baseline;
import io.restante.test.compatibility.ReleasedBuild;
import io.restante.test.harness.Management;
import io.restante.test.harness.RestClient;
import io.restante.test.harness.TestServer;
import io.restante.test.queue.RestQueue;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The applications of the last release answer on this build as they did on that release. */
@Tag("slow")
class ReleasedApplicationsIT {
  static final Path ARCHIVE = Baseline.INTERFACES.resolve("application.war");
  static final Path ANSWERS = Baseline.INTERFACES.resolve("application.txt");

  @Test
  void onlyTheListedCorrectionsDiffer() throws IOException {
    List<String> recorded = Files.readAllLines(ANSWERS);

    assertThat(answers(TestServer.management(), TestServer.rootUri()))
        .hasSameSizeAs(recorded)
        .filteredOn(answer -> !recorded.contains(answer))
        .containsExactlyInAnyOrderElementsOf(Baseline.PREVIOUS.exceptions("application"));
  }

  @Test
  void exampleBooksAndConfirmsAnOrder() {
    File archive = ReleasedBuild.file(Baseline.PREVIOUS, "example.war").toFile();
    RestClient example = RestClient.at(TestServer.rootUri().resolve("/example"));
    RestQueue confirmations = RestQueue.named(RestClient.admin(), "main", "confirmations");
    TestServer.management().deploy(ShrinkWrap.createFromZipFile(WebArchive.class, archive));
    try {
      example.post("/orders/shelf", null).expect(204);

      patiently()
          .untilAsserted(
              () ->
                  assertThat(RestQueue.deliveries(confirmations.receive()))
                      .extracting(confirmation -> confirmation.payload().asText())
                      .contains("Booked: shelf"));
      assertThat(example.get("/bookings").text()).contains(" shelf\n");
    } finally {
      TestServer.management().remove("example.war");
    }
  }

  /** Deploys the recorded archive, and returns a line for each of its cases. */
  static List<String> answers(Management server, URI root) {
    server.deploy(ShrinkWrap.createFromZipFile(WebArchive.class, ARCHIVE.toFile()));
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
      server.remove(ARCHIVE.getFileName().toString());
    }
  }
}
