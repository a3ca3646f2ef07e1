package io.restante.test.start;

import static io.restante.test.harness.Management.operation;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.restante.test.harness.FaultServer;
import io.restante.test.harness.Management;
import io.restante.test.harness.OnFaultServer;
import io.restante.test.harness.OwnServer;
import io.restante.test.harness.ServerLog;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.jboss.dmr.ModelNode;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An operator can read the log of a start, and finds no error in that of a stop. */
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

  /** Each graceful stop begins with a suspension, which refuses a timer that has just fired. */
  @Test
  void timerThatASuspensionRefusesLogsNoError(@TempDir Path directory) {
    ServerLog log = ServerLog.fromNow(server);
    Path held = directory.resolve("held");
    Path refused = directory.resolve("refused");
    FaultServer.rules()
        .add(
            """
            RULE a timer has fired
            CLASS org.jboss.as.ejb3.timerservice.TimerTask
            METHOD invokeBeanMethod
            AT ENTRY
            IF !flagged("%2$s")
            DO traceOpen("%1$s", "%1$s"); waitFor("suspended", 20000)
            ENDRULE
            RULE the container has handled the refusal
            CLASS org.jboss.as.ejb3.timerservice.TimerTask
            METHOD run
            AFTER INVOKE timerRetried
            IF true
            DO flag("%2$s"); signalWake("suspended"); traceOpen("%2$s", "%2$s")
            ENDRULE
            """
                .formatted(held, refused));
    await().atMost(LIMIT).until(() -> Files.exists(held));

    try (Management management = server.management(0)) {
      ModelNode suspend = operation("suspend");
      suspend.get("suspend-timeout").set(30);
      management.execute(suspend);
      try {
        FaultServer.rules()
            .add(
                """
                RULE the watchdog releases the timers
                CLASS io.restante.platform.job.TimerWatchdog
                METHOD tick
                AT ENTRY
                IF true
                DO signalWake("suspended")
                ENDRULE
                """);
        await().atMost(LIMIT).until(() -> Files.exists(refused));
      } finally {
        management.execute(operation("resume"));
      }
    }

    assertThat(log.lines()).noneMatch(line -> line.matches(".*( ERROR |WFLYEJB002).*"));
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
