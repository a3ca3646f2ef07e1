package io.restante.delivery.webhook;

import java.time.Duration;

/**
 * Pauses calls after {@value #MAX_CONSECUTIVE_FAILURES} failures in a row. A failure is a call
 * without an answer. After the pause, the breaker stays open until a probe is answered.
 *
 * <p>A call that has hung is no failure if another call was answered or counted in the meantime. So
 * calls that hang together count once, and the hanging calls of a host that works count never.
 *
 * <p>Times are those of a {@link io.restante.platform.time.Ticker}. The caller holds a lock.
 */
final class CircuitBreaker {
  static final int MAX_CONSECUTIVE_FAILURES = 3;
  static final Duration PAUSE = Duration.ofSeconds(10);

  /** A failed call that has taken this long has hung. */
  static final long HANG_NANOS = Duration.ofSeconds(1).toNanos();

  private int failures;
  private long lastResultAt;

  CircuitBreaker(long now) {
    lastResultAt = now;
  }

  void answered(long now) {
    failures = 0;
    lastResultAt = now;
  }

  void failed(long begun, long now) {
    if (now - begun < HANG_NANOS || lastResultAt - begun <= 0) {
      failures++;
      lastResultAt = now;
    }
  }

  boolean hasFailures() {
    return failures > 0;
  }

  /** Returns true during a pause, and while only probes are allowed. */
  boolean isOpen() {
    return failures >= MAX_CONSECUTIVE_FAILURES;
  }

  boolean isPaused(long now) {
    return isOpen() && now - pauseEnd() < 0;
  }

  long pauseEnd() {
    return lastResultAt + PAUSE.toNanos();
  }

  /** Returns the number of failures since the breaker has opened. */
  int failedProbes() {
    return failures - MAX_CONSECUTIVE_FAILURES;
  }
}
