package io.restante.topic;

import io.restante.error.ValidationFailedException;
import io.restante.identifier.Ids;
import java.time.Instant;

/**
 * A page of events to read.
 *
 * @param after the page begins after this position; null to begin elsewhere
 * @param from the page begins with the first event that was published at this time or later; null
 *     to begin elsewhere. Without both, it begins with the first retained event
 * @param type only events of this type, or null
 * @param key only events with this key, or null
 * @param limit the greatest number of events, 1 to 1,000
 * @param expectedGeneration the generation that the topic must have, or null
 */
public record EventQuery(
    Long after, Instant from, String type, String key, int limit, Long expectedGeneration) {
  /** The limit of a query without one. */
  public static final int DEFAULT_LIMIT = 100;

  /** The greatest limit. */
  public static final int MAX_LIMIT = 1_000;

  /**
   * @throws ValidationFailedException if a field is out of bounds
   */
  public EventQuery {
    if (after != null && from != null) {
      throw new ValidationFailedException("from", "must be absent if the position is given");
    }
    if (after != null && after < 0) {
      throw new ValidationFailedException("after", "must be at least 0");
    }
    if (type != null) {
      Ids.require("type", type);
    }
    if (key != null) {
      Ids.require("key", key);
    }
    if (limit < 1 || limit > MAX_LIMIT) {
      throw new ValidationFailedException("limit", "must be 1 to " + MAX_LIMIT);
    }
  }

  /** Returns the same query for the events after a position. */
  public EventQuery continueAfter(long position) {
    return new EventQuery(position, null, type, key, limit, expectedGeneration);
  }

  /** Returns a query for the events after a position. */
  public static EventQuery after(long position) {
    return new EventQuery(position, null, null, null, DEFAULT_LIMIT, null);
  }

  /** Returns a query for the first retained events. */
  public static EventQuery first() {
    return new EventQuery(null, null, null, null, DEFAULT_LIMIT, null);
  }
}
