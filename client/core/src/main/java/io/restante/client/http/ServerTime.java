package io.restante.client.http;

import java.time.Duration;
import java.time.Instant;

/**
 * The time of the server, as a response has shown it. So it does not depend on how the clock of
 * this machine is set.
 *
 * @param askedNanos {@link System#nanoTime} before the request
 * @param askedMillis {@link System#currentTimeMillis} before the request
 */
record ServerTime(Instant date, long askedNanos, long askedMillis) {
  /** Returns a time that the server has not passed yet. */
  Instant latest() {
    // While a machine sleeps, only its wall clock runs. And the header Date is cut to seconds.
    long millis =
        Math.max(
            Duration.ofNanos(System.nanoTime() - askedNanos).toMillis(),
            System.currentTimeMillis() - askedMillis);
    return date.plusMillis(millis).plusSeconds(1);
  }
}
