package io.restante.mailbox.service;

import jakarta.enterprise.context.ApplicationScoped;
import java.time.Duration;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.function.LongSupplier;

/**
 * Spaces the retries of the acknowledgements that wait for one full mailbox. All acknowledgements
 * are published in the order of their due times. Without this, a million waiting ones would keep
 * the consumer busy, and delay those of other mailboxes.
 */
@ApplicationScoped
class FullMailboxPacer {
  /** A mailbox gets at most 100 retries in a second from this node. */
  static final Duration INTERVAL = Duration.ofMillis(10);

  private static final int MAX_MAILBOXES = 10_000;

  /** The time of the latest retry that each mailbox has been given. */
  private final ConcurrentMap<Long, Long> latest = new ConcurrentHashMap<>();

  private final LongSupplier nanos;

  FullMailboxPacer() {
    this(System::nanoTime);
  }

  FullMailboxPacer(LongSupplier nanos) {
    this.nanos = nanos;
  }

  /** Reserves the next retry for a mailbox. Returns the time until then. */
  Duration nextPause(long mailboxId) {
    if (latest.size() >= MAX_MAILBOXES) {
      // This costs each mailbox one round of retries that are not spaced from the earlier ones.
      latest.clear();
    }
    long now = nanos.getAsLong();
    long retry =
        latest.merge(
            mailboxId,
            now,
            (before, first) -> now + Math.max(0, before + INTERVAL.toNanos() - now));
    return Duration.ofNanos(retry - now);
  }
}
