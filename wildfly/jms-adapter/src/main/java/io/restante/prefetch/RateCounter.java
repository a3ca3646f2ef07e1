package io.restante.prefetch;

import java.time.Duration;
import java.util.function.LongSupplier;

/** Measures a rate by counting events in fixed periods. Only completed periods are reported. */
public final class RateCounter {
  private final LongSupplier nanos;
  private final Duration period;
  private long begun;
  private int current;
  private int last;
  private int beforeLast;

  public RateCounter(LongSupplier nanos, Duration period) {
    this.nanos = nanos;
    this.period = period;
    this.begun = nanos.getAsLong();
  }

  public void count() {
    endPeriod();
    current++;
  }

  /** Returns the number of the last period. */
  int last() {
    endPeriod();
    return last;
  }

  /** Returns the lower number of the last two periods, which a single burst does not raise. */
  public int steady() {
    endPeriod();
    return Math.min(last, beforeLast);
  }

  private void endPeriod() {
    long passed = nanos.getAsLong() - begun;
    if (passed >= period.toNanos()) {
      beforeLast = last;
      last = passed >= 2 * period.toNanos() ? 0 : current;
      current = 0;
      begun += passed;
    }
  }
}
