package io.restante.platform.time;

import java.time.Duration;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * A cached value. It is looked up again when it is too old. Callers at the same time share a
 * look-up.
 */
public final class CachedValue<T> {
  private final Supplier<T> source;
  private final long nanos;
  private final LongSupplier ticker;

  private T value;
  private long lookedUp;

  /**
   * @param source looks up the value, and never returns null
   * @param memory the greatest age of the value
   * @param ticker the time of a {@link Ticker}
   */
  public CachedValue(Supplier<T> source, Duration memory, LongSupplier ticker) {
    this.source = source;
    this.nanos = memory.toNanos();
    this.ticker = ticker;
  }

  public synchronized T get() {
    if (value == null || ticker.getAsLong() - lookedUp >= nanos) {
      value = source.get();
      lookedUp = ticker.getAsLong();
    }
    return value;
  }
}
