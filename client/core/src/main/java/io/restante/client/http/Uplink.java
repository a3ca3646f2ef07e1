package io.restante.client.http;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The time for the upload of a request. The buffers of the system hide how far an upload has come,
 * so the time follows from its size.
 */
final class Uplink {
  /** 16 kbit/s. */
  private static final int BYTES_PER_MILLI = 2;

  /** Limits the time for which a silent node can hold a caller. */
  private static final int MAX_TIMEOUTS = 4;

  private static final int MAX_SLOWNESS = 16;

  /** The time of a smaller request says nothing about the link. */
  private static final int MEASURED_BYTES = 4096;

  private final AtomicInteger slowness = new AtomicInteger(1);

  /** Returns the time for a caller that waits for the result. */
  static Duration timeOfCall(int bytes, Duration timeout) {
    Duration needed = Duration.ofMillis(bytes / BYTES_PER_MILLI);
    Duration longest = timeout.multipliedBy(MAX_TIMEOUTS);
    return needed.compareTo(longest) < 0 ? needed : longest;
  }

  /**
   * Returns the time for a worker or an outbox. It doubles with each timeout, because they repeat a
   * request until it gets through.
   */
  Duration timeInBackground(int bytes, Duration timeout) {
    return timeOfCall(bytes, timeout).multipliedBy(slowness.get());
  }

  void timedOut(int bytes) {
    if (bytes >= MEASURED_BYTES) {
      slowness.updateAndGet(factor -> Math.min(2 * factor, MAX_SLOWNESS));
    }
  }

  void answered(int bytes, Duration timeout, Duration taken) {
    if (bytes >= MEASURED_BYTES
        && taken.multipliedBy(4).compareTo(timeInBackground(bytes, timeout)) < 0) {
      slowness.updateAndGet(factor -> Math.max(factor / 2, 1));
    }
  }
}
