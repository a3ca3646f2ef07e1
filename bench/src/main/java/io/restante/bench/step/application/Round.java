package io.restante.bench.step.application;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** The steps of one measurement. They wait for its start, so that all messages are sent first. */
final class Round {
  private static final long LIMIT_SECONDS = 50;

  private static final int STEPS_PER_MESSAGE = 2;
  private static volatile Round current;

  private final CountDownLatch started = new CountDownLatch(1);
  private final CountDownLatch left;
  private final long workNanos;
  private final String unit;

  private Round(String unit, int messages, int workMillis) {
    this.unit = unit;
    this.left = new CountDownLatch(messages * STEPS_PER_MESSAGE);
    this.workNanos = TimeUnit.MILLISECONDS.toNanos(workMillis);
  }

  static void prepare(String unit, int messages, int workMillis) {
    current = new Round(unit, messages, workMillis);
  }

  static Round current() {
    return current;
  }

  /** Lets the steps run. */
  void start() {
    started.countDown();
  }

  /** Returns when the last step begins to commit. */
  void awaitEnd() {
    await(left);
  }

  String unit() {
    return unit;
  }

  void awaitStart() {
    await(started);
  }

  /** Waits as for the answer of another system, and counts the step. */
  void finishStep() {
    long end = System.nanoTime() + workNanos;
    for (long rest = workNanos; rest > 0; rest = end - System.nanoTime()) {
      LockSupport.parkNanos(rest);
    }
    left.countDown();
  }

  private static void await(CountDownLatch latch) {
    try {
      if (!latch.await(LIMIT_SECONDS, TimeUnit.SECONDS)) {
        throw new IllegalStateException("The round still waits for " + latch.getCount() + ".");
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
  }
}
