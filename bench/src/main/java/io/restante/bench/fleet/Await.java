package io.restante.bench.fleet;

import io.restante.bench.Load;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** Waits of the benchmark's own thread. */
final class Await {
  private static final Duration POLL = Duration.ofMillis(100);
  private static final Duration LIMIT = Duration.ofMinutes(5);

  private Await() {}

  static void during(Duration time) {
    Load.repeatFor(time, () -> LockSupport.parkNanos(POLL.toNanos()));
  }

  static void until(String event, BooleanSupplier condition) {
    long start = System.nanoTime();
    while (!condition.getAsBoolean()) {
      if (System.nanoTime() - start > LIMIT.toNanos()) {
        throw new IllegalStateException("Waited " + LIMIT + " in vain until " + event + ".");
      }
      during(POLL);
    }
  }
}
