package io.restante.platform.job;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import org.junit.jupiter.api.Test;

class WatchedTaskTest {
  private int runs;
  private Runnable whileRunning = () -> {};
  private Executor fallback = Runnable::run;

  @Test
  void punctualTimerNeedsNoFallback() {
    WatchedTask task = watched(at("*"));
    for (int i = 0; i < 10; i++) {
      assertThat(pass(task, 1, true)).isZero();
      task.runByTimer();
    }
    assertThat(runs).isEqualTo(10);
  }

  @Test
  void urgentTaskKeepsItsIntervalWithoutItsTimer() {
    assertThat(pass(watched(at("4/10").urgent().alsoInAPause()), 62, true)).hasSeconds(52);
    assertThat(runs).isEqualTo(6);
  }

  @Test
  void otherTaskIsOnlyLate() {
    assertThat(pass(watched(at("30")), 100, true)).hasSeconds(40);
    assertThat(pass(watched(MaintenanceTask.hourly("17", "45", "task", () -> {})), 3_601, true))
        .hasSeconds(1);
    assertThat(runs).isZero();
  }

  @Test
  void suspendedTimerIsNotLate() {
    assertThat(pass(watched(at("*")), 60, false)).isZero();
    assertThat(runs).isZero();
  }

  @Test
  void longRunIsNotLate() {
    WatchedTask task = watched(at("*"));
    whileRunning = () -> assertThat(pass(task, 60, true)).isZero();
    task.runByTimer();
    assertThat(runs).isOne();
  }

  @Test
  void taskWaitsForTheFallbackOnlyOnceAndRunsAgainAfterAFailure() {
    List<Runnable> queued = new ArrayList<>();
    fallback = queued::add;
    whileRunning =
        () -> {
          throw new IllegalStateException();
        };
    WatchedTask task = watched(at("*"));

    pass(task, 60, true);
    queued.get(0).run();
    pass(task, 60, true);

    assertThat(queued).hasSize(2);
  }

  private static MaintenanceTask at(String seconds) {
    return MaintenanceTask.at(seconds, "task", () -> {});
  }

  private WatchedTask watched(MaintenanceTask task) {
    return new WatchedTask(
        task,
        () -> {
          runs++;
          whileRunning.run();
        });
  }

  private Duration pass(WatchedTask task, int seconds, boolean isActive) {
    Duration late = Duration.ZERO;
    for (long i = Duration.ofSeconds(seconds).dividedBy(WatchedTask.TICK_INTERVAL); i > 0; i--) {
      late = task.tick(isActive, fallback);
    }
    return late;
  }
}
