package io.restante.client.concurrent;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/** A time of the monotonic clock, which a change of the wall clock does not move. */
public record Deadline(long nanoTime) implements Comparable<Deadline> {
  /** Longer durations would overflow. */
  private static final Duration LONGEST = Duration.ofDays(36_500);

  public static Deadline in(Duration duration) {
    return new Deadline(
        System.nanoTime() + (duration.compareTo(LONGEST) < 0 ? duration : LONGEST).toNanos());
  }

  public long nanosLeft() {
    return nanoTime - System.nanoTime();
  }

  public boolean hasPassed() {
    return nanosLeft() <= 0;
  }

  /**
   * Waits on a monitor that this thread holds, until the condition is true or the deadline has
   * passed.
   */
  public void await(Object monitor, BooleanSupplier condition) throws InterruptedException {
    while (!condition.getAsBoolean() && !hasPassed()) {
      TimeUnit.NANOSECONDS.timedWait(monitor, nanosLeft());
    }
  }

  @Override
  public int compareTo(Deadline other) {
    return Long.signum(nanoTime - other.nanoTime);
  }
}
