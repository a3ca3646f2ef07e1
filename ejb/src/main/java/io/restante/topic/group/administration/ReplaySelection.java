package io.restante.topic.group.administration;

import io.restante.error.ValidationFailedException;
import io.restante.identifier.Ids;
import java.util.List;

/**
 * The events to deliver again: either by their positions, or by their key.
 *
 * @param positions up to 1,000 positions, or null
 * @param after with a key: only events after this position; null for all retained ones
 * @param through with a key: only events up to this position, or null
 */
public record ReplaySelection(List<Long> positions, String key, Long after, Long through) {

  /** The greatest number of events in one request. */
  static final int MAX_EVENTS = 1_000;

  /** Fails with VALIDATION_FAILED if a field is out of bounds, or contradicts another one. */
  void validate() {
    if (positions != null && (key != null || after != null || through != null)) {
      throw new ValidationFailedException("positions", "exclude key, after and through");
    }
    if (key != null) {
      Ids.require("key", key);
    } else if (positions == null
        || positions.size() > MAX_EVENTS
        || positions.stream().anyMatch(position -> position == null || position < 1)) {
      throw new ValidationFailedException(
          "positions", "must be at most " + MAX_EVENTS + " positions, unless key is present");
    }
    if (through != null && through < (after == null ? 1 : after)) {
      throw new ValidationFailedException("through", "must be a position, and not less than after");
    }
  }
}
