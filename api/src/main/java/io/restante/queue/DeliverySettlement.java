package io.restante.queue;

import io.restante.error.ValidationFailedException;
import io.restante.identifier.Identifiers;
import java.time.Duration;

/**
 * The delivery that a call settles, and the arguments of the settlement.
 *
 * @param token the {@link Delivery#token()}
 * @param lease the time for which {@link Settlement#RENEW} extends the lease, from now on: 1 second
 *     to the limit of the queue. Required for {@code RENEW}, and ignored otherwise
 * @param reason the reason of a {@link Settlement#NACK}, which administrators see: an identifier,
 *     or null
 * @param isFinal true if a {@link Settlement#NACK} parks the message at once, although it has
 *     attempts left
 */
public record DeliverySettlement(String token, Duration lease, String reason, boolean isFinal) {
  private static final int LONGEST = 1_024;

  /**
   * @throws ValidationFailedException if a field is absent or out of bounds
   */
  public DeliverySettlement {
    if (token == null || token.isEmpty() || token.length() > LONGEST) {
      throw new ValidationFailedException("token", "must be 1 to " + LONGEST + " characters");
    }
    if (reason != null) {
      Identifiers.require("reason", reason);
    }
  }

  /** Creates a settlement that is not final. */
  public DeliverySettlement(String token, Duration lease, String reason) {
    this(token, lease, reason, false);
  }

  /** Returns a settlement without a lease and a reason. */
  public static DeliverySettlement of(String token) {
    return new DeliverySettlement(token, null, null);
  }
}
