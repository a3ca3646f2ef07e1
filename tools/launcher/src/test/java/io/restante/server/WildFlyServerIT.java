package io.restante.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the launcher of WildFly. The module arquillian-tests kills servers and runs two nodes. */
@Tag("slow")
class WildFlyServerIT {

  @TempDir Path directory;

  @Test
  void onlyTheServerOfAKilledLauncherIsStopped() {
    WildFlyServer abandoned = server("node1").start();
    try (WildFlyServer other = server("node2").start()) {
      server("node1");

      // The process has ended, but this JVM is its parent and notices it only a moment later.
      assertThat(Waiting.until(Duration.ofMinutes(1), () -> !abandoned.isRunning())).isTrue();
      assertThat(other.isRunning()).isTrue();

      other.delete();
      assertThat(other.isRunning()).isFalse();
      assertThat(directory.resolve("node2")).doesNotExist();
    }
  }

  private WildFlyServer server(String name) {
    return WildFlyServer.in(WildFlyHome.of(Distribution.current()), directory.resolve(name))
        .heap("256m")
        .shortLived()
        .build();
  }
}
