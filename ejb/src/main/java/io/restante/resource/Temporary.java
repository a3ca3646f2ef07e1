package io.restante.resource;

import io.restante.job.MaintenanceTask;
import java.time.Duration;
import java.util.function.BooleanSupplier;

/** What temporary queues, topics and groups have in common. */
public final class Temporary {

  /** The beginning of their names. */
  public static final String PREFIX = "tmp.";

  /** How long one exists after its last extension. */
  public static final Duration LIFE = Duration.ofMinutes(10);

  /** How often a node extends those of its consumers. */
  public static final Duration EXTENSION = Duration.ofMinutes(1);

  /** The most that one run of a task deletes. */
  private static final int ABANDONED = 100;

  private Temporary() {}

  /**
   * Returns the task that deletes those whose time is over.
   *
   * @param deleteOne returns false if none is left
   */
  public static MaintenanceTask task(String name, BooleanSupplier deleteOne) {
    return MaintenanceTask.at(
        "6/10",
        name,
        () -> {
          int deleted = 0;
          while (deleted < ABANDONED && deleteOne.getAsBoolean()) {
            deleted++;
          }
        });
  }
}
