package io.restante.platform.time;

import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** The time when a wait ends. */
public record Deadline(long nanoTime) {
  public static Deadline in(Duration time) {
    return new Deadline(System.nanoTime() + time.toNanos());
  }

  public boolean isOver() {
    return System.nanoTime() - nanoTime >= 0;
  }

  /** Returns the remaining time, but at least 1, because 0 means for ever to {@code join}. */
  public long millis() {
    return Math.max(1, TimeUnit.NANOSECONDS.toMillis(nanoTime - System.nanoTime()));
  }
}
