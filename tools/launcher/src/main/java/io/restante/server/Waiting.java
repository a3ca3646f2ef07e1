package io.restante.server;

import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/** Polling for conditions outside of this JVM, which cannot notify it. */
final class Waiting {

  private static final long PAUSE_MILLIS = 50;
  private static final int MAX_ROUNDS = 20;

  private Waiting() {}

  /** Waits until the condition is true. Returns false if the time limit is reached first. */
  static boolean until(Duration limit, BooleanSupplier condition) {
    long deadline = System.nanoTime() + limit.toNanos();
    while (!condition.getAsBoolean()) {
      if (System.nanoTime() - deadline > 0) {
        return false;
      }
      pause();
    }
    return true;
  }

  /**
   * Waits until the condition is true. The time limit begins again if the steps have risen within
   * it. Returns false after a whole limit without a step, or after 20 limits.
   */
  static boolean whileProgress(Duration limit, LongSupplier steps, BooleanSupplier condition) {
    long done = 0;
    for (int round = 0; round < MAX_ROUNDS; round++) {
      if (until(limit, condition)) {
        return true;
      }
      long before = done;
      done = steps.getAsLong();
      if (done <= before) {
        break;
      }
    }
    return false;
  }

  private static void pause() {
    try {
      Thread.sleep(PAUSE_MILLIS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("Interrupted while waiting for a server", e);
    }
  }
}
