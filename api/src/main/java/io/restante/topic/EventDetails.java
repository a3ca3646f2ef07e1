package io.restante.topic;

import io.restante.error.ValidationFailedException;
import io.restante.identifier.Ids;
import io.restante.identifier.Times;
import java.time.Instant;

/**
 * What a producer says about an event besides its content. Restante stores and returns it.
 *
 * @param schemaVersion the version of the payload's format, 1 or more
 * @param occurredAt when the event happened, or null. Cut to milliseconds
 * @param correlationId an identifier that related events have in common, or null
 * @param causationId the identifier of the event or command that led to this event, or null
 */
public record EventDetails(
    int schemaVersion, Instant occurredAt, String correlationId, String causationId) {
  /** The details of an event that has none. */
  public static final EventDetails NONE = new EventDetails(1, null, null, null);

  /**
   * @throws ValidationFailedException if a field is out of bounds
   */
  public EventDetails {
    if (schemaVersion < 1) {
      throw new ValidationFailedException("schemaVersion", "must be at least 1");
    }
    occurredAt = Times.require("occurredAt", occurredAt);
    if (correlationId != null) {
      Ids.require("correlationId", correlationId);
    }
    if (causationId != null) {
      Ids.require("causationId", causationId);
    }
  }
}
