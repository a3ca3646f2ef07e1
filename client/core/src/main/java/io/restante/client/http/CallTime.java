package io.restante.client.http;

import java.time.Duration;

/**
 * Divides the time of a call among its attempts, so that an endpoint that never answers leaves time
 * for the others. All times are those of {@link System#nanoTime}.
 */
final class CallTime {
  private final long began;
  private final long wait;
  private long deadline;
  private int endpointsLeft;

  /**
   * @param wait the time for which the server may hold a long poll, in addition to the timeout
   */
  CallTime(long began, Duration timeout, Duration wait, int endpoints) {
    this.began = began;
    this.wait = wait.toNanos();
    this.deadline = began + timeout.plus(wait).toNanos();
    this.endpointsLeft = endpoints;
  }

  /** Returns the deadline of an attempt that begins now. */
  long endOfAttempt(long now) {
    long spare = Math.max(0, deadline - now - wait);
    return deadline - spare + spare / endpointsLeft;
  }

  /**
   * Returns the deadline of an attempt whose upload may need this time. Only the last endpoint gets
   * it, so that a large request does not delay a failover.
   */
  long endOfAttempt(long now, Duration upload) {
    long left = endOfAttempt(now) - now;
    return now + (endpointsLeft == 1 ? Math.max(left, upload.toNanos()) : left);
  }

  /** Notes that an endpoint has not answered. The next one may hold a long poll just as long. */
  void timedOut() {
    if (endpointsLeft > 1) {
      endpointsLeft--;
      deadline += wait;
    }
  }

  /** Leaves a tenth of the time. With less, the last attempt would end with an unknown outcome. */
  Duration longestDelay(long now) {
    return Duration.ofNanos(deadline - (deadline - began) / 10 - now);
  }
}
