package io.restante.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The decisions of a start that need no server. */
class StartTest {

  @Test
  void serversThatHaveNotBoundTheirPortsYetGetDifferentOnes() {
    ServerPorts first = ServerPorts.withHttp(Ports.free());
    ServerPorts second = ServerPorts.withHttp(Ports.free());

    assertThat(second.offset()).isNotEqualTo(first.offset());
  }

  @Test
  void waitLastsWhileThereIsProgress() {
    AtomicLong steps = new AtomicLong();

    assertThat(Waiting.whileProgress(Duration.ZERO, steps::incrementAndGet, () -> steps.get() > 5))
        .isTrue();
    assertThat(Waiting.whileProgress(Duration.ZERO, () -> 7, () -> false)).isFalse();
    assertThat(Waiting.whileProgress(Duration.ZERO, steps::incrementAndGet, () -> false)).isFalse();
  }

  @Test
  void logNamesThePortInUse(@TempDir Path directory) throws IOException {
    StartLog log = new StartLog(directory.resolve("log"));
    assertThat(log.steps()).isZero();

    Files.writeString(
        log.file(),
        """
        10:00:00,000 INFO  [org.jboss.as] WFLYSRV0049: starting
        10:00:01,000 WARN  [io.restante] Waiting for the database
        10:00:02,000 ERROR [org.jboss.msc] StartException: Address already in use /127.0.0.1:8443
        """);

    assertThat(log.steps()).isOne();
    assertThat(log.portInUse()).hasValue("8443");
  }
}
