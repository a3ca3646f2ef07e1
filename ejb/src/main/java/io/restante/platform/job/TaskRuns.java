package io.restante.platform.job;

import io.restante.platform.database.BoundedSweep;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/** Gives each run of a task its budget, and tracks since when the runs have left work. */
final class TaskRuns {
  private static final Duration MIN_BUDGET = Duration.ofSeconds(2);

  private final MaintenanceTask task;
  private final BooleanSupplier isNodeWorking;
  private final LongSupplier nanos;
  private final long budgetNanos;

  /** The start of the first run that has not ended its work. Null if the last one has. */
  private volatile Long behindSince;

  /**
   * @param isNodeWorking returns false while the node pauses or stops
   */
  TaskRuns(MaintenanceTask task, BooleanSupplier isNodeWorking, LongSupplier nanos) {
    this.task = task;
    this.isNodeWorking = isNodeWorking;
    this.nanos = nanos;
    // The last batch must end before the next run is due, or the server would skip that run.
    this.budgetNanos = Math.max(MIN_BUDGET.toNanos(), task.interval().toNanos() * 9 / 10);
  }

  MaintenanceTask task() {
    return task;
  }

  void run() {
    long start = nanos.getAsLong();
    behindSince = Objects.requireNonNullElse(behindSince, start);
    AtomicBoolean isCutShort = new AtomicBoolean();
    try {
      task.run()
          .accept(
              () -> {
                if (nanos.getAsLong() - start >= budgetNanos || !isNodeWorking.getAsBoolean()) {
                  isCutShort.set(true);
                } else {
                  BoundedSweep.pause();
                }
                return !isCutShort.get();
              });
    } finally {
      if (!isCutShort.get()) {
        behindSince = null;
      }
    }
  }

  /** Returns for how long the task has run without an end of its work. */
  Duration timeBehind() {
    Long since = behindSince;
    return since == null ? Duration.ZERO : Duration.ofNanos(nanos.getAsLong() - since);
  }
}
