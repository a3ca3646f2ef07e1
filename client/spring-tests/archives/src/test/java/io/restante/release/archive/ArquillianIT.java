package io.restante.release.archive;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.junit.RestanteForArquillian;
import io.restante.junit.TestRestante;
import io.restante.queue.OutgoingMessage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.junit5.ArquillianExtension;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@Tag("system")
@ExtendWith({RestanteForArquillian.class, ArquillianExtension.class})
class ArquillianIT {
  @Deployment(testable = false)
  public static WebArchive fleet() {
    return Fleet.archive();
  }

  @Test
  void aJobReachesItsDriver(TestRestante restante) {
    restante.grant("backend", "mailbox:submit", "mailboxes/driver-*");
    restante.device("driver-17");

    restante.client().queues().enqueue(OutgoingMessage.of(restante.queue("jobs"), "j1", "4711"));

    assertThat(restante.awaitEnvelope("driver-17").messageId()).isEqualTo("job-4711");
  }

  @Test
  void theGuideShowsThisConfiguration() throws IOException {
    assertThat(Files.readString(Path.of("../../junit/README.md")))
        .contains(Files.readString(Path.of("src/test/resources/arquillian.xml")));
  }
}
