package io.restante.queue.redrive;

import io.restante.error.ValidationFailedException;
import io.restante.identifier.Identifiers;
import io.restante.identifier.Ids;
import io.restante.queue.message.QueueMessage;
import java.time.Instant;
import java.util.Objects;

/**
 * The dead letters that a redrive selects. A field that is null selects all.
 *
 * @param reason the code of the last failure. An empty one selects the dead letters without a
 *     reason
 * @param firstSeenFrom sent at this time or later
 * @param firstSeenBefore sent before this time
 */
public record RedriveFilter(
    String reason, String orderingKey, Instant firstSeenFrom, Instant firstSeenBefore) {
  public static final RedriveFilter ALL = new RedriveFilter(null, null, null, null);

  /**
   * @throws ValidationFailedException if a field is not valid, or if the times select nothing
   */
  public RedriveFilter {
    if (reason != null && !reason.isEmpty()) {
      Identifiers.require("filter.reason", reason);
    }
    if (orderingKey != null) {
      Ids.require("filter.orderingKey", orderingKey);
    }
    if (firstSeenFrom != null
        && firstSeenBefore != null
        && !firstSeenBefore.isAfter(firstSeenFrom)) {
      throw new ValidationFailedException("filter.firstSeenBefore", "must be after firstSeenFrom");
    }
  }

  boolean accepts(QueueMessage message) {
    return (reason == null || reason.equals(Objects.requireNonNullElse(message.reason(), "")))
        && (orderingKey == null || orderingKey.equals(message.orderingKey()))
        && (firstSeenFrom == null || !message.enqueuedAt().isBefore(firstSeenFrom))
        && (firstSeenBefore == null || message.enqueuedAt().isBefore(firstSeenBefore));
  }
}
