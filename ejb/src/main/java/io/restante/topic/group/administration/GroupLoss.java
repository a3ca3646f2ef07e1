package io.restante.topic.group.administration;

import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import io.restante.error.ValidationFailedException;

/**
 * The most that a deletion or a seek may take from a group: the numbers that its caller has seen.
 *
 * @param maxEvents the events that the group has not finished, or null for any number
 * @param maxDeadLetters null for any number
 */
public record GroupLoss(Long maxEvents, Long maxDeadLetters) {

  public static final GroupLoss ANY = new GroupLoss(null, null);

  public GroupLoss {
    requireNotNegative("maxLostEvents", maxEvents);
    requireNotNegative("maxLostDeadLetters", maxDeadLetters);
  }

  /**
   * Requires that the loss of a locked group is within the limits.
   *
   * @throws RestanteException REVISION_CONFLICT
   */
  void require(long events, long deadLetters) {
    if ((maxEvents != null && events > maxEvents)
        || (maxDeadLetters != null && deadLetters > maxDeadLetters)) {
      throw new RestanteException(
          ErrorCode.REVISION_CONFLICT,
          "The group would now lose more (events: %d, dead letters: %d), so nothing was done. Read it and decide again."
              .formatted(events, deadLetters));
    }
  }

  private static void requireNotNegative(String field, Long value) {
    if (value != null && value < 0) {
      throw new ValidationFailedException(field, "must not be negative");
    }
  }
}
