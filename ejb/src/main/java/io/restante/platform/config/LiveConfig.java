package io.restante.platform.config;

import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jboss.logging.Logger;

/**
 * Settings that may change while the application runs. {@link #get} reads them again if they are
 * older than two seconds. While one thread reads, the others wait for it, because the previous
 * settings can be of any age.
 *
 * <p>At the start, a wrong value stops the deployment. Later, it is logged once, and all previous
 * settings stay in force until it is corrected.
 *
 * @param <T> a record of settings
 */
public final class LiveConfig<T> {
  private static final Logger LOG = Logger.getLogger("io.restante.config.LiveConfig");
  private static final long REFRESH_INTERVAL_NANOS = Duration.ofSeconds(2).toNanos();

  private final Supplier<T> reader;
  private final LongSupplier nanos;
  private final ReentrantLock reading = new ReentrantLock();
  private volatile long readAt;
  private volatile T value;
  private volatile String loggedError;

  /**
   * Reads the settings for the first time.
   *
   * @param reader reads the settings, or throws a {@link ConfigurationException}
   * @param nanos the nanoseconds of a {@code Ticker}
   */
  public LiveConfig(Supplier<T> reader, LongSupplier nanos) {
    this.reader = reader;
    this.nanos = nanos;
    this.readAt = nanos.getAsLong();
    this.value = reader.get();
  }

  public T get() {
    if (isOld() && awaitTurn()) {
      try {
        if (isOld()) {
          long began = nanos.getAsLong();
          readAgain();
          readAt = began;
        }
      } finally {
        reading.unlock();
      }
    }
    return value;
  }

  private boolean isOld() {
    return nanos.getAsLong() - readAt >= REFRESH_INTERVAL_NANOS;
  }

  /** Returns false if the source of the settings hangs. The previous settings then stay. */
  private boolean awaitTurn() {
    try {
      return reading.tryLock(REFRESH_INTERVAL_NANOS, TimeUnit.NANOSECONDS);
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  private void readAgain() {
    try {
      T read = reader.get();
      if (!read.equals(value)) {
        LOG.infof("Changed while running: %s.", read);
        value = read;
      }
      loggedError = null;
    } catch (ConfigurationException e) {
      if (!Objects.equals(loggedError, e.getMessage())) {
        loggedError = e.getMessage();
        LOG.errorf("%s Until it is corrected, these stay in force: %s.", loggedError, value);
      }
    }
  }
}
