package io.restante.platform.database;

import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntUnaryOperator;

/**
 * Deletes or changes many rows in batches. Each batch has its own transaction, and a pause follows,
 * so that other requests are hardly delayed.
 */
public final class BoundedSweep {
  /** The greatest number of rows in a batch. */
  public static final int BATCH_SIZE = 500;

  private static final Duration BATCH_DELAY = Duration.ofMillis(20);

  private BoundedSweep() {}

  /**
   * Runs batches until one is not full.
   *
   * @param batch handles up to the given number of rows, and returns how many there were
   * @param maxBatches the greatest number of batches. The next run of the caller does the rest
   * @return the number of rows in all batches
   */
  public static long run(IntUnaryOperator batch, int maxBatches) {
    long total = 0;
    for (int i = 0; i < maxBatches; i++) {
      int rows = batch.applyAsInt(BATCH_SIZE);
      total += rows;
      if (rows < BATCH_SIZE) {
        break;
      }
      pause();
    }
    return total;
  }

  /** Waits between two batches, so that other transactions can run. */
  public static void pause() {
    LockSupport.parkNanos(BATCH_DELAY.toNanos());
  }
}
