package io.restante.platform.job;

import io.restante.platform.database.BoundedSweep;
import java.util.function.IntUnaryOperator;

/** Tells a run of a task whether it may go on. If not, the next run does the remaining work. */
public interface RunBudget {
  /**
   * Pauses between two batches, so that other transactions can run. Call this only if work is left.
   * Returns false if the next run is near, or if the node pauses or stops.
   */
  boolean allowsMore();

  /**
   * Runs batches until one is not full, but at least one.
   *
   * @param batch handles up to the given number of rows, and returns how many there were
   */
  default void repeat(IntUnaryOperator batch) {
    int rows;
    do {
      rows = batch.applyAsInt(BoundedSweep.BATCH_SIZE);
    } while (rows >= BoundedSweep.BATCH_SIZE && allowsMore());
  }
}
