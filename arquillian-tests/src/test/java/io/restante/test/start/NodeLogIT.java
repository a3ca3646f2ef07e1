package io.restante.test.start;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.restante.test.harness.FaultServer;
import io.restante.test.harness.OnFaultServer;
import io.restante.test.harness.OwnServer;
import io.restante.test.harness.ServerLog;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** An operator can read the log of a start, and finds the failures of tasks in it. */
@OnFaultServer
class NodeLogIT {
  private static final Duration LIMIT = Duration.ofMinutes(1);

  private final OwnServer server = FaultServer.running();

  @AfterEach
  void removeRules() {
    FaultServer.rules().removeAll();
  }

  @Test
  void firstStartLogsFewLinesBesideItsMigrations() throws IOException {
    try (Stream<String> lines = Files.lines(server.node(0).serverLog())) {
      List<String> start = lines.takeWhile(line -> !line.contains(" started on ")).toList();

      assertThat(start)
          .isNotEmpty()
          // The file, unlike the output, also has the system properties.
          .filteredOn(line -> !line.contains("Migrating schema") && !line.matches("\t\\S+ = .*"))
          .hasSizeLessThan(300);
    }
  }

  @Test
  void failureOfATaskIsLoggedWithItsCause() {
    ServerLog log = ServerLog.fromNow(server);
    FaultServer.rules()
        .add(
            """
            RULE a task has a bug
            CLASS io.restante.platform.job.WatchedTask
            METHOD runByTimer
            AT ENTRY
            IF flag("task has failed")
            DO throw new IllegalStateException("a bug")
            ENDRULE
            """);

    String line = "A maintenance task has failed: java.lang.IllegalStateException: a bug";
    await().atMost(LIMIT).until(() -> log.lines().stream().anyMatch(each -> each.contains(line)));
  }
}
