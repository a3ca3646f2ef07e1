package io.restante.platform.time;

import java.time.Instant;
import java.time.InstantSource;
import java.util.function.LongSupplier;

/** Notices steps of a clock, by comparing it with the monotonic time. Not thread-safe. */
public final class ClockSteps {
  private final InstantSource clock;
  private final LongSupplier nanos;
  private Instant lastTime;
  private long lastNanos;

  public ClockSteps(InstantSource clock, LongSupplier nanos) {
    this.clock = clock;
    this.nanos = nanos;
    this.lastTime = clock.instant();
    this.lastNanos = nanos.getAsLong();
  }

  /** Returns true if the clock was set forward or back since the last call. */
  public boolean hasStepped() {
    Instant before = lastTime;
    long nanosBefore = lastNanos;
    lastTime = clock.instant();
    lastNanos = nanos.getAsLong();
    Instant expected = before.plusNanos(lastNanos - nanosBefore);
    return lastTime.isBefore(expected.minus(ExpiryClock.MAX_SKEW))
        || lastTime.isAfter(expected.plus(ExpiryClock.MAX_SKEW));
  }
}
