package io.restante.queue.message;

import io.restante.queue.QueuePolicy;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Objects;
import java.util.Optional;

/**
 * Limits the delivery rate of a queue to {@code maxLeasesPerSecond}. Each lease uses up an interval
 * of time. The leases may be ahead of the clock by those of one second, and by at least one.
 *
 * <p>The state is {@code queue_counter.rate_until}, so the limit holds for all nodes together.
 */
public final class LeaseRateLimiter {
  private static final long NANOS_PER_SECOND = 1_000_000_000;

  /** Waits end at full tenths of a second, so that consumers do not return for each message. */
  private static final long WAIT_STEP_NANOS = NANOS_PER_SECOND / 10;

  private final QueueCounterRow counters;
  private final long interval;
  private final long lead;

  public LeaseRateLimiter(QueuePolicy policy, QueueCounterRow counters) {
    double rate = Objects.requireNonNullElse(policy.maxLeasesPerSecond(), 0.0);
    this.counters = counters;
    this.interval = rate == 0 ? 0 : (long) Math.ceil(NANOS_PER_SECOND / rate);
    this.lead = interval * Math.max(1, (long) rate);
  }

  /** Returns how many messages may be leased now. */
  public long free(Instant now) {
    return interval == 0
        ? Long.MAX_VALUE
        : Math.max(0, (nanos(now) + lead - usedUntil(now)) / interval);
  }

  /** Counts a lease. */
  public void use(Instant now) {
    if (interval > 0) {
      counters.useRateUntil(usedUntil(now) + interval);
    }
  }

  /** Returns when the next message may be leased, or nothing if one may be leased now. */
  public Optional<Instant> blockedUntil(Instant now) {
    if (free(now) > 0) {
      return Optional.empty();
    }
    long next = usedUntil(now) + interval - lead;
    return Optional.of(
        Instant.EPOCH.plusNanos((next + WAIT_STEP_NANOS - 1) / WAIT_STEP_NANOS * WAIT_STEP_NANOS));
  }

  private long usedUntil(Instant now) {
    return Math.max(nanos(now), Objects.requireNonNullElse(counters.rateUntil(), 0L));
  }

  private static long nanos(Instant time) {
    return ChronoUnit.NANOS.between(Instant.EPOCH, time);
  }
}
