package io.restante.web.connection;

import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/**
 * Chooses random delays for refused receivers. Their range grows with the number of receivers that
 * have yet to return, so a few return soon, and a fleet does not return at once.
 */
final class RetryDelays {
  /** A node on two cores needs about this long for a receiver, in its first minute. */
  private static final long NANOS_PER_RECEIVER = Duration.ofMillis(5).toNanos();

  private static final long MAX_RANGE_NANOS = Duration.ofSeconds(19).toNanos();

  private final LongSupplier nanoTime;

  /** The time at which the node could have served all receivers that it has refused. */
  private final AtomicLong servedAt;

  RetryDelays(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
    this.servedAt = new AtomicLong(nanoTime.getAsLong());
  }

  /** Counts a refusal, and returns its delay of 1 to 20 whole seconds. */
  Duration next() {
    long now = nanoTime.getAsLong();
    long end =
        servedAt.updateAndGet(
            before ->
                now + Math.min(Math.max(0, before - now) + NANOS_PER_RECEIVER, MAX_RANGE_NANOS));
    long range = Duration.ofNanos(end - now).toSeconds();
    return Duration.ofSeconds(1 + ThreadLocalRandom.current().nextLong(range + 1));
  }
}
