package io.restante.queue;

import io.restante.error.ValidationFailedException;
import io.restante.identifier.Identifiers;

/**
 * The identity of a forwarded message in its source queue. The target recognizes a repeated message
 * by it, not by the content.
 *
 * @param id an identifier that no other message of the source has
 * @param hops how often the message was forwarded, 0 to 8
 */
public record MessageOrigin(String id, int hops) {
  /** The greatest number of hops. It ends a circle of forwards. */
  public static final int MAX_HOPS = 8;

  /**
   * @throws ValidationFailedException if a field is absent or out of bounds
   */
  public MessageOrigin {
    Identifiers.require("origin.id", id);
    if (hops < 0 || hops > MAX_HOPS) {
      throw new ValidationFailedException("origin.hops", "must be 0 to " + MAX_HOPS);
    }
  }
}
