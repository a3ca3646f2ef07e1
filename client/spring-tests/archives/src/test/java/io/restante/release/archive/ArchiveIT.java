package io.restante.release.archive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.restante.junit.RestanteArchiveTest;
import io.restante.junit.TestRestante;
import io.restante.queue.OutgoingMessage;
import io.restante.queue.QueueAddress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("system")
@RestanteArchiveTest
class ArchiveIT {
  @BeforeAll
  static void build() {
    Fleet.write(Fleet.archive(), Path.of("target"));
  }

  /** A datasource, a message id or an envelope id of the first repetition would fail the second. */
  @RepeatedTest(2)
  void aJobReachesItsDriver(TestRestante restante) {
    restante.cli(
        "data-source add --name=FleetDS --jndi-name=java:/FleetDS --driver-name=h2"
            + " --connection-url=jdbc:h2:mem:fleet");
    restante.grant("backend", "mailbox:submit", "mailboxes/driver-*");
    restante.device("driver-17");
    restante.deploy(Path.of("target/fleet.war"));

    restante.client().queues().enqueue(OutgoingMessage.of(QueueAddress.of("jobs"), "j1", "4711"));

    assertThat(restante.awaitEnvelope("driver-17").messageId()).isEqualTo("job-4711");
  }

  /** One test, because each has a server. */
  @Test
  void eachFailureHasItsReason(TestRestante restante, @TempDir Path directory) throws IOException {
    Path broken =
        Fleet.write(
            Fleet.archive().addClass(MissingDepot.class),
            Files.createDirectory(directory.resolve("my project")));

    assertThatThrownBy(() -> restante.grant("applications", "mailbox:submit", "mailboxes/*"))
        .hasMessageContaining("The first MDB");
    assertThatThrownBy(() -> restante.grant("backend", "queue:enqueue", "queue/jobs"))
        .isInstanceOf(IllegalArgumentException.class);
    assertThatThrownBy(() -> restante.deploy(broken))
        .isInstanceOf(AssertionError.class)
        .hasMessageContainingAll("fleet.war", "The fleet has no depot.");
    assertThatThrownBy(() -> restante.deploy(directory.resolve("other.war")))
        .hasMessageContainingAll("other.war", "Failsafe");
    assertThatThrownBy(() -> restante.cli("/subsystem=lorries:read-resource"))
        .isInstanceOf(AssertionError.class)
        .hasMessageContaining("lorries");
    assertThatThrownBy(() -> restante.cli("version", "module add --name=org.postgresql"))
        .hasMessageContaining("Deploy the jar");
    assertThat(restante.cli(":read-children-names(child-type=deployment)"))
        .contains("restante.ear")
        .doesNotContain("fleet.war");
  }
}
