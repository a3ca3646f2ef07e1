package io.restante.engine.outbox;

import java.time.Duration;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.function.LongSupplier;

/**
 * Spaces the retries of the events that wait for one target, such as a full mailbox. All events of
 * a type are published in the order of their due times. Without this, a million waiting ones would
 * keep the consumer busy, and delay those of other targets.
 */
public final class RetryPacer {
  private static final int MAX_TARGETS = 10_000;

  /** The time of the latest retry that each target has been given. */
  private final ConcurrentMap<Long, Long> latest = new ConcurrentHashMap<>();

  private final Duration interval;
  private final LongSupplier nanos;

  /**
   * @param interval the time between two retries of one target
   */
  public RetryPacer(Duration interval, LongSupplier nanos) {
    this.interval = interval;
    this.nanos = nanos;
  }

  /** Reserves the next retry for a target. Returns the time until then. */
  public Duration nextPause(long targetId) {
    if (latest.size() >= MAX_TARGETS) {
      // This costs each target one round of retries that are not spaced from the earlier ones.
      latest.clear();
    }
    long now = nanos.getAsLong();
    long retry =
        latest.merge(
            targetId, now, (before, first) -> now + Math.max(0, before + interval.toNanos() - now));
    return Duration.ofNanos(retry - now);
  }
}
