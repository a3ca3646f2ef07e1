package io.restante.queue;

import io.restante.error.Ranges;
import java.time.Duration;
import java.util.random.RandomGenerator;

/**
 * The delays after failed attempts.
 *
 * @param baseMillis the delay after the first failed attempt. With 0, no attempt has a delay, and a
 *     failed message keeps its place
 * @param maxMillis the longest delay
 * @param factor the delay is multiplied by this number after each further attempt
 * @param jitter whether the delay is random. In the Java client, null if the value of the server is
 *     newer than the client
 */
public record RetryPolicy(long baseMillis, long maxMillis, double factor, RetryJitter jitter) {
  /** The policy if none is given. */
  public static final RetryPolicy DEFAULT = new RetryPolicy(1_000, 300_000, 2, RetryJitter.NONE);

  /** The longest possible delay. */
  public static final long LONGEST_MILLIS = 366L * 86_400_000;

  /**
   * @throws io.restante.error.ValidationFailedException if a field is out of bounds
   */
  public RetryPolicy {
    if (baseMillis < 0 || baseMillis > LONGEST_MILLIS) {
      Ranges.exceeded("retryBaseMillis", "must be 0 to " + LONGEST_MILLIS);
    }
    if (maxMillis < baseMillis || maxMillis > LONGEST_MILLIS) {
      Ranges.exceeded("retryMaxMillis", "must be " + baseMillis + " to " + LONGEST_MILLIS);
    }
    if (!(factor > 0) || Double.isInfinite(factor)) {
      Ranges.exceeded("retryFactor", "must be above 0");
    }
  }

  /**
   * Returns the delay after a failed attempt, without jitter.
   *
   * @param attempts the number of failed attempts, 1 or more
   */
  public Duration delay(int attempts) {
    if (baseMillis == 0) {
      return Duration.ZERO;
    }
    double grown = baseMillis * Math.pow(factor, attempts - 1.0);
    return Duration.ofMillis(grown < maxMillis ? Math.max(1, (long) grown) : maxMillis);
  }

  /**
   * Returns the delay after a failed attempt, with jitter. The result is random, so the caller must
   * store it.
   *
   * @param attempts the number of failed attempts, 1 or more
   */
  public Duration randomDelay(int attempts, RandomGenerator random) {
    Duration delay = delay(attempts);
    return jitter == RetryJitter.NONE || delay.isZero()
        ? delay
        : Duration.ofMillis(1 + random.nextLong(delay.toMillis()));
  }
}
