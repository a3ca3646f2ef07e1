package io.restante.platform.job;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class TaskRunsTest {
  private long nanos;
  private int rows;
  private boolean isNodeWorking = true;

  /** A batch takes a second. */
  private final TaskRuns runs =
      new TaskRuns(
          MaintenanceTask.deleting(
              "*/10",
              "task",
              limit -> {
                int deleted = Math.min(limit, rows);
                rows -= deleted;
                nanos += Duration.ofSeconds(1).toNanos();
                return deleted;
              }),
          () -> isNodeWorking,
          () -> nanos);

  @Test
  void runEndsBeforeTheNextOneAndTheTaskIsBehindUntilItsWorkHasEnded() {
    rows = 10_000;

    runs.run();
    assertThat(rows).isEqualTo(5_500);
    runs.run();
    assertThat(runs.timeBehind()).isEqualTo(Duration.ofSeconds(18));

    runs.run();
    assertThat(rows).isZero();
    assertThat(runs.timeBehind()).isZero();
  }

  @Test
  void runEndsWhenTheNodePausesOrStops() {
    rows = 10_000;
    isNodeWorking = false;

    runs.run();

    assertThat(rows).isEqualTo(9_500);
  }
}
