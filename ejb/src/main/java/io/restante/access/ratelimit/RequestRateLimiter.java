package io.restante.access.ratelimit;

import io.micrometer.core.instrument.Counter;
import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import io.restante.platform.config.LiveConfig;
import io.restante.platform.config.SettingsReader;
import io.restante.platform.metrics.MeterFactory;
import io.restante.platform.metrics.MetricDefinition;
import io.restante.platform.time.Ticker;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Limits the rates of requests. A refused caller learns how long to wait. Each node counts by
 * itself, in memory, so all buckets are full after a start. The rates can be changed while the node
 * runs.
 *
 * <p>The buckets use the time of a {@link Ticker}, so a change of the system's clock has no effect
 * on them.
 */
@ApplicationScoped
public class RequestRateLimiter {
  private static final MetricDefinition CALLERS =
      new MetricDefinition("restante_ratelimit_callers", "Callers that a rate limit remembers");
  private static final MetricDefinition REFUSALS =
      new MetricDefinition(
          "restante_ratelimit_refusals_total", "Requests that a rate limit has refused");

  private LiveConfig<RateConfig> config;
  private final Map<RateLimit, TokenBuckets> buckets = new EnumMap<>(RateLimit.class);
  private final Map<RateLimit, Counter> refusals = new EnumMap<>(RateLimit.class);

  /** For the container. */
  protected RequestRateLimiter() {}

  @Inject
  public RequestRateLimiter(SettingsReader settings, Ticker ticker, MeterFactory meters) {
    this(() -> RateConfig.read(settings), ticker::nanos, meters);
  }

  RequestRateLimiter(Supplier<RateConfig> reader, LongSupplier nanos, MeterFactory meters) {
    config = new LiveConfig<>(reader, nanos);
    for (RateLimit limit : RateLimit.values()) {
      TokenBuckets own = new TokenBuckets(nanos);
      buckets.put(limit, own);
      meters.gauge(CALLERS, own::count, "limit", limit.text());
      refusals.put(limit, meters.counter(REFUSALS, "limit", limit.text()));
    }
  }

  /**
   * Counts a request of the caller.
   *
   * @throws RestanteException RATE_LIMITED if the limit is reached, with the time after which the
   *     next request is accepted
   */
  public void take(RateLimit limit, String caller) {
    rate(limit)
        .flatMap(rate -> buckets.get(limit).take(caller, rate))
        .ifPresent(wait -> refuse(limit, wait));
  }

  /**
   * Counts more for an accepted request that was counted once, such as a batch. This is never
   * refused. If the bucket has too few tokens, the next requests must wait for longer.
   */
  public void takeMore(RateLimit limit, String caller, int more) {
    if (more > 0) {
      rate(limit).ifPresent(rate -> buckets.get(limit).owe(caller, rate, more));
    }
  }

  /**
   * Requires that the limit is not reached. Counts nothing.
   *
   * @throws RestanteException RATE_LIMITED if the limit is reached
   */
  public void require(RateLimit limit, String caller) {
    rate(limit)
        .flatMap(rate -> buckets.get(limit).waitFor(caller, rate))
        .ifPresent(wait -> refuse(limit, wait));
  }

  /** Counts a request of the caller. Returns false if the limit is reached, and never fails. */
  public boolean spend(RateLimit limit, String caller) {
    return rate(limit).flatMap(rate -> buckets.get(limit).take(caller, rate)).isEmpty();
  }

  /** Returns the current rates, for the log. */
  String describe() {
    return config.get().toString();
  }

  /** Returns true if {@link #require} would refuse. */
  public boolean isExceeded(RateLimit limit, String caller) {
    return rate(limit).flatMap(rate -> buckets.get(limit).waitFor(caller, rate)).isPresent();
  }

  private Optional<BucketRate> rate(RateLimit limit) {
    return config.get().of(limit);
  }

  private void refuse(RateLimit limit, Duration wait) {
    refusals.get(limit).increment();
    throw new RestanteException(
        ErrorCode.RATE_LIMITED,
        "Too many %s. Try again after the time in Retry-After.".formatted(limit.requests()),
        wait);
  }
}
