package io.restante.client.http;

import io.restante.client.error.RestanteClientException;
import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;

/** A delay that doubles after each failure, up to a limit. */
public record Backoff(Duration first, Duration longest) {
  private static final int MAX_DOUBLINGS = 20;

  /** Returns the delay after this number of failures, which is at least 1. */
  public Duration after(int failures) {
    Duration doubled = first.multipliedBy(1L << Math.min(failures - 1, MAX_DOUBLINGS));
    return doubled.compareTo(longest) < 0 ? doubled : longest;
  }

  /** Returns a random part of the delay, but at least the wait that the server has asked for. */
  public Duration withJitter(int failures, RestanteClientException last) {
    return Duration.ofMillis(
        Math.max(
            ThreadLocalRandom.current().nextLong(after(failures).toMillis() + 1),
            last.retryAfter().orElse(Duration.ZERO).toMillis()));
  }
}
