package io.restante.access.ratelimit;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.github.bucket4j.Bucket;
import io.github.bucket4j.BucketConfiguration;
import io.github.bucket4j.ConsumptionProbe;
import io.github.bucket4j.EstimationProbe;
import io.github.bucket4j.TimeMeter;
import io.github.bucket4j.TokensInheritanceStrategy;
import java.time.Duration;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * The token buckets of one limit: one for each caller, and at most {@value #MAX_CALLERS}.
 *
 * <p>A new caller gets a full bucket. A bucket is removed when it was not used for two hours,
 * because it is full again. If there are too many buckets, the least used ones are removed.
 *
 * <p>Each limit has its own buckets. So requests from many addresses cannot remove the buckets of
 * principals. To remove these, an attacker would need {@value #MAX_CALLERS} principals.
 */
final class TokenBuckets {
  static final int MAX_CALLERS = 50_000;

  private final TimeMeter meter;
  private final Cache<String, Entry> entries;

  /**
   * @param nanos the time of a {@link io.restante.platform.time.Ticker}
   */
  TokenBuckets(LongSupplier nanos) {
    meter = new Meter(nanos);
    entries =
        Caffeine.newBuilder()
            .maximumSize(MAX_CALLERS)
            .expireAfterAccess(Duration.ofMinutes(2 * RateConfig.MAX_REFILL_MINUTES))
            .ticker(nanos::getAsLong)
            .build();
  }

  /**
   * Takes a token, if there is one.
   *
   * @return empty if a token was taken, else the time until there is one
   */
  Optional<Duration> take(String caller, BucketRate rate) {
    ConsumptionProbe probe = bucket(caller, rate).tryConsumeAndReturnRemaining(1);
    return probe.isConsumed()
        ? Optional.empty()
        : Optional.of(wholeNanos(probe.getNanosToWaitForRefill()));
  }

  /** Returns the time until there is a token, or nothing if there is one. Takes none. */
  Optional<Duration> waitFor(String caller, BucketRate rate) {
    EstimationProbe probe = bucket(caller, rate).estimateAbilityToConsume(1);
    return probe.canBeConsumed()
        ? Optional.empty()
        : Optional.of(wholeNanos(probe.getNanosToWaitForRefill()));
  }

  /** Takes tokens even if the bucket does not have them. Then later requests wait for longer. */
  void owe(String caller, BucketRate rate, long tokens) {
    bucket(caller, rate).consumeIgnoringRateLimits(tokens);
  }

  /** Returns the number of callers that have a bucket. */
  long count() {
    entries.cleanUp();
    return entries.estimatedSize();
  }

  /** Returns at least one nanosecond. Bucket4j rounds a shorter wait to zero. */
  private static Duration wholeNanos(long nanos) {
    return Duration.ofNanos(Math.max(1, nanos));
  }

  private Bucket bucket(String caller, BucketRate rate) {
    return entries.get(caller, c -> new Entry(rate, meter)).with(rate);
  }

  /** A bucket and its current rate. */
  private static final class Entry {
    private final Bucket bucket;
    private volatile BucketRate rate;

    Entry(BucketRate rate, TimeMeter meter) {
      this.rate = rate;
      this.bucket =
          Bucket.builder()
              .withCustomTimePrecision(meter)
              .addLimit(configuration(rate).getBandwidths()[0])
              .build();
    }

    /**
     * Returns the bucket, with a new rate if it has changed. The bucket keeps its tokens, except
     * those above the new limit.
     */
    Bucket with(BucketRate wanted) {
      if (!wanted.equals(rate)) {
        synchronized (this) {
          if (!wanted.equals(rate)) {
            bucket.replaceConfiguration(configuration(wanted), TokensInheritanceStrategy.AS_IS);
            rate = wanted;
          }
        }
      }
      return bucket;
    }

    private static BucketConfiguration configuration(BucketRate rate) {
      return BucketConfiguration.builder()
          .addLimit(
              limit ->
                  limit
                      .capacity(rate.burst())
                      .refillGreedy(rate.perMinute(), Duration.ofMinutes(1)))
          .build();
    }
  }

  private record Meter(LongSupplier nanos) implements TimeMeter {
    @Override
    public long currentTimeNanos() {
      return nanos.getAsLong();
    }

    @Override
    public boolean isWallClockBased() {
      return false;
    }
  }
}
