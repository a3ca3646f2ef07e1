package io.restante.topic;

import io.restante.error.Ranges;
import io.restante.error.ValidationFailedException;
import io.restante.identifier.Identifiers;
import io.restante.queue.QueueOrdering;
import io.restante.queue.RetryPolicy;
import java.time.Duration;
import java.util.Objects;

/**
 * The settings of a consumer group.
 *
 * <p>In the Java client, an enum is null if the value of the server is newer than the client. A
 * request with such settings keeps that value.
 *
 * @param filter selects the events that the group gets
 * @param ordering whether the group delivers the events of a key one after another
 * @param parkedHead what the group does after an event became a dead letter
 * @param maxWindow the greatest number of events that are delivered from the oldest unfinished one
 *     on
 * @param maxDeadLetters when the group has this many dead letters, the next one pauses it
 * @param maxAttempts the attempts before an event becomes a dead letter
 * @param maxLeaseSeconds the longest lease
 * @param retry the delays after failed attempts
 * @param deadLetterQueue the queue of the same domain to which dead letters are moved. A group
 *     without one has null. In a request, an empty name removes the setting, and null keeps it
 */
public record GroupSettings(
    EventFilter filter,
    QueueOrdering ordering,
    ParkedEvent parkedHead,
    int maxWindow,
    int maxDeadLetters,
    int maxAttempts,
    int maxLeaseSeconds,
    RetryPolicy retry,
    String deadLetterQueue) {
  /** The settings of a group that is created without any. */
  public static final GroupSettings DEFAULT =
      new GroupSettings(
          EventFilter.ALL,
          QueueOrdering.COMPETING,
          ParkedEvent.CONTINUE,
          10_000,
          1_000,
          5,
          300,
          RetryPolicy.DEFAULT,
          null);

  /**
   * @throws ValidationFailedException if a setting is out of bounds
   */
  public GroupSettings {
    Objects.requireNonNull(filter);
    Objects.requireNonNull(retry);
    if (parkedHead == ParkedEvent.BLOCK && ordering == QueueOrdering.COMPETING) {
      Ranges.exceeded("parkedHead", "can be BLOCK only with ordering STRICT_PER_KEY");
    }
    requireWithin("maxWindow", maxWindow, 100_000);
    requireWithin("maxDeadLetters", maxDeadLetters, 100_000);
    requireWithin("maxAttempts", maxAttempts, 1_000);
    requireWithin("maxLeaseSeconds", maxLeaseSeconds, 43_200);
    if (deadLetterQueue != null && !deadLetterQueue.isEmpty()) {
      Identifiers.require("deadLetterQueue", deadLetterQueue);
    }
  }

  /** Returns these settings with another filter. */
  public GroupSettings withFilter(EventFilter wanted) {
    return new GroupSettings(
        wanted,
        ordering,
        parkedHead,
        maxWindow,
        maxDeadLetters,
        maxAttempts,
        maxLeaseSeconds,
        retry,
        deadLetterQueue);
  }

  /** Returns these settings with another queue for dead letters. */
  public GroupSettings withDeadLetterQueue(String queue) {
    return new GroupSettings(
        filter,
        ordering,
        parkedHead,
        maxWindow,
        maxDeadLetters,
        maxAttempts,
        maxLeaseSeconds,
        retry,
        queue);
  }

  /** Returns true if the group delivers the events of a key one after another. */
  public boolean isStrict() {
    return ordering == QueueOrdering.STRICT_PER_KEY;
  }

  /**
   * Returns the length of a lease if these settings allow it.
   *
   * @throws ValidationFailedException if the length is out of bounds
   */
  public Duration requireLease(Duration length) {
    if (length == null
        || length.compareTo(Duration.ofSeconds(1)) < 0
        || length.compareTo(Duration.ofSeconds(maxLeaseSeconds)) > 0) {
      throw new ValidationFailedException("leaseSeconds", "must be 1 to " + maxLeaseSeconds);
    }
    return length;
  }

  private static void requireWithin(String field, int value, int limit) {
    if (value < 1 || value > limit) {
      Ranges.exceeded(field, "must be 1 to " + limit);
    }
  }
}
