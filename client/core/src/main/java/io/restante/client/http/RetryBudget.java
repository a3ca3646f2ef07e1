package io.restante.client.http;

import java.util.concurrent.atomic.AtomicInteger;

/**
 * Allows 100 retries, and one more for ten successful requests. So clients do not multiply the load
 * in an outage.
 */
final class RetryBudget {
  private static final int SUCCESSES_PER_RETRY = 10;
  private static final int FULL = 100 * SUCCESSES_PER_RETRY;

  private final AtomicInteger successes = new AtomicInteger(FULL);

  void addSuccess() {
    successes.updateAndGet(left -> Math.min(FULL, left + 1));
  }

  boolean takeRetry() {
    return successes.getAndUpdate(
            left -> left < SUCCESSES_PER_RETRY ? left : left - SUCCESSES_PER_RETRY)
        >= SUCCESSES_PER_RETRY;
  }
}
