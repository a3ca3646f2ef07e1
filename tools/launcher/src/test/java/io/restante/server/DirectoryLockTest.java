package io.restante.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class DirectoryLockTest {
  @Test
  @EnabledOnOs(OS.LINUX)
  void onlyTheLeftoverServerOfTheDirectoryIsStopped(@TempDir Path data) throws Exception {
    String base = "-Djboss.server.base.dir=" + data.resolve("wildfly");
    Process leftover = new ProcessBuilder("sh", "-c", "echo; read line", base).start();
    try {
      assertThat(leftover.getInputStream().read()).isNotNegative();
      DirectoryLock.takeOver(data.resolve("other"), "Stop it").close();
      assertThat(leftover.isAlive()).isTrue();

      DirectoryLock.takeOver(data, "Stop it").close();

      assertThat(leftover.waitFor(1, TimeUnit.MINUTES)).isTrue();
    } finally {
      leftover.destroyForcibly();
    }
  }
}
