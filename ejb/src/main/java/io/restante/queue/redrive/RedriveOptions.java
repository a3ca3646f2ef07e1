package io.restante.queue.redrive;

import io.restante.error.ValidationFailedException;
import io.restante.identifier.Identifiers;
import io.restante.queue.QueueAddress;

/**
 * A request to redrive dead letters of a queue in the background.
 *
 * @param max the most messages to redrive, 1 to 1,000,000
 * @param ratePerSecond the most messages to redrive in a second, 1 to 10,000; null for no limit
 * @param to the name of the queue to which the messages move; null for their own queue
 * @param includePending whether the job also takes failed messages that are not yet dead letters,
 *     because the queue is at its limit of dead letters
 * @param toSource whether the job returns the messages that were moved to this dead-letter queue or
 *     expiry queue to their source queues
 */
public record RedriveOptions(
    RedriveFilter filter,
    long max,
    Integer ratePerSecond,
    String to,
    boolean includePending,
    boolean toSource) {
  private static final long MAX_MESSAGES = 1_000_000;
  private static final int MAX_RATE_PER_SECOND = 10_000;

  /**
   * @throws ValidationFailedException if a number is out of range
   */
  public RedriveOptions {
    if (max < 1 || max > MAX_MESSAGES) {
      throw new ValidationFailedException("max", "must be 1 to " + MAX_MESSAGES);
    }
    if (ratePerSecond != null && (ratePerSecond < 1 || ratePerSecond > MAX_RATE_PER_SECOND)) {
      throw new ValidationFailedException("ratePerSecond", "must be 1 to " + MAX_RATE_PER_SECOND);
    }
    if (toSource && (to != null || filter.reason() != null || filter.orderingKey() != null)) {
      throw new ValidationFailedException(
          "toSource", "cannot be combined with to, filter.reason or filter.orderingKey");
    }
    // Copies are found by their sequence, whatever their state.
    includePending = includePending && !toSource;
    if (to != null) {
      Identifiers.require("to", to);
    }
  }

  /** Returns the queue to which the messages of a source move, or null. */
  QueueAddress target(QueueAddress source) {
    return to == null ? null : new QueueAddress(source.domain(), to);
  }
}
