package io.restante.queue.deadletter;

import io.restante.engine.deadletter.DeadLetterRouting;
import io.restante.queue.OnExpiry;
import io.restante.queue.QueuePolicy;
import java.util.Objects;
import java.util.function.Function;

/**
 * Tells whether a change of a queue's policy may send more messages to its dead-letter queue or its
 * expiry queue.
 */
public record QueuePolicyChange(QueuePolicy before, QueuePolicy after) {
  /** Returns the queue that gets the expired messages, or null. */
  static String expiryTarget(QueuePolicy policy) {
    if (policy.expiryQueue() != null) {
      return policy.expiryQueue();
    }
    return policy.onExpiry() == OnExpiry.PARK ? policy.deadLetterQueue() : null;
  }

  boolean failsMore() {
    return lowers(QueuePolicy::maxAttempts)
        || lowers(QueuePolicy::maxLeaseSeconds)
        || DeadLetterRouting.retriesSooner(before.retry(), after.retry());
  }

  /** Senders can set an expiry too, so slower deliveries count without a default time to live. */
  boolean expiresMore() {
    return !Objects.equals(expiryTarget(before), expiryTarget(after))
        || lowers(QueuePolicy::defaultTtlSeconds)
        || lowers(QueuePolicy::maxInFlightMessages)
        || lowers(QueuePolicy::maxInFlightBytes)
        || lowers(QueuePolicy::maxInFlightPerKey)
        || lowers(QueuePolicy::maxLeasesPerSecond)
        || lowers(QueuePolicy::maxLeaseSeconds)
        || after.maxAttempts() > before.maxAttempts()
        || DeadLetterRouting.retriesSooner(after.retry(), before.retry())
        || after.ordering() != before.ordering()
        || !Objects.equals(after.messageGroups(), before.messageGroups())
        || after.parkedHead() != before.parkedHead();
  }

  /** Returns true if dead letters that have stayed so far may take a route now. */
  boolean movesParked() {
    return (before.expiryQueue() != null && after.expiryQueue() == null)
        || DeadLetterCopies.maxMoves(after) > DeadLetterCopies.maxMoves(before);
  }

  /** Null is no limit. */
  private boolean lowers(Function<QueuePolicy, Number> limit) {
    Number from = limit.apply(before);
    Number to = limit.apply(after);
    return to != null && (from == null || to.doubleValue() < from.doubleValue());
  }
}
