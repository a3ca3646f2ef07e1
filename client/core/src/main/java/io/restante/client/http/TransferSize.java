package io.restante.client.http;

import java.time.Duration;

/**
 * The size of a page or a batch, in any unit. It follows the link, so that a transfer takes about
 * five seconds. This class is thread-safe.
 */
public final class TransferSize {
  private static final Duration TARGET = Duration.ofSeconds(5);
  private static final int STEP = 4;

  private final int max;
  private int size;

  public TransferSize(int first, int max) {
    this.size = first;
    this.max = max;
  }

  public synchronized int next() {
    return size;
  }

  /** Notes that a transfer of this size has succeeded. */
  public synchronized void transferred(long used, Duration taken) {
    long fits = used * TARGET.toMillis() / Math.max(1, taken.toMillis());
    long next = fits < used ? Math.min(size, fits) : Math.max(size, Math.min(fits, STEP * used));
    size = Math.clamp(next, 1, max);
  }

  /** Notes that a transfer has timed out, or has lost its connection. */
  public synchronized void failed() {
    size = Math.max(1, size / STEP);
  }
}
