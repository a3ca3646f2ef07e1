package io.restante.platform.time;

import io.restante.platform.config.SettingsReader;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Measures durations, for waits and rates. Changes of the machine's clock have no effect on it. It
 * has an arbitrary origin, so it does not give the time of day.
 *
 * <p>With {@code restante.clock.adjustable=true}, for tests only, the system property {@code
 * restante.clock.passed-millis} is added to the time. If the property is lowered, the time does not
 * go back.
 *
 * <p>Each user has its own instance, because a call through a proxy costs more than the clock.
 */
@Dependent
public class Ticker {
  private static final AtomicLong PASSED = new AtomicLong();

  private boolean adjustable;

  /** For subclasses in tests. */
  protected Ticker() {}

  @Inject
  public Ticker(SettingsReader settings) {
    adjustable = settings.flag("restante.clock.adjustable", false);
  }

  /** Returns the nanoseconds since an arbitrary time. */
  public long nanos() {
    return adjustable ? System.nanoTime() + passed() : System.nanoTime();
  }

  private static long passed() {
    long now = TimeUnit.MILLISECONDS.toNanos(Long.getLong("restante.clock.passed-millis", 0));
    return PASSED.accumulateAndGet(now, Math::max);
  }
}
