package io.restante.transfer;

import io.restante.error.ErrorCode;
import java.time.Duration;
import java.util.Set;

/**
 * The result of forwarding one message.
 *
 * @param code why the target does not have the message, or null
 * @param retryAfter the wait that the target asks for, or null
 */
record SendResult(Outcome outcome, String code, Duration retryAfter) {
  static final SendResult ACCEPTED = new SendResult(Outcome.ACKED, null, null);

  /**
   * These refusals concern the target, not the message. They end when an administrator repairs the
   * target.
   */
  private static final Set<String> OF_TARGET =
      Set.of(ErrorCode.FORBIDDEN.name(), ErrorCode.NOT_FOUND.name());

  /** The ways in which a forward settles a message. */
  enum Outcome {
    ACKED,
    RELEASED,
    PARKED
  }

  static SendResult released(String code, Duration retryAfter) {
    return new SendResult(Outcome.RELEASED, code, retryAfter);
  }

  static SendResult parked(String reason) {
    return new SendResult(Outcome.PARKED, reason, null);
  }

  /** Returns the result for an item that the target has refused. */
  static SendResult refused(String code, boolean retryable, Duration retryAfter) {
    return retryable || OF_TARGET.contains(code) ? released(code, retryAfter) : parked(code);
  }
}
