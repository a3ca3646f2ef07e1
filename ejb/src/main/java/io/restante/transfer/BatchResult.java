package io.restante.transfer;

import java.util.List;

/**
 * The result of a batch for its forward.
 *
 * @param accepted whether the target has accepted a message
 * @param failure the reason to back off, or null
 */
public record BatchResult(boolean accepted, SendResult failure) {
  static final BatchResult NOTHING_SENT = new BatchResult(false, null);

  /**
   * Sums up the answer of the target. A parked message is a failure only if the target has accepted
   * no other.
   */
  static BatchResult of(List<SendResult> answer) {
    boolean accepted = answer.contains(SendResult.ACCEPTED);
    return new BatchResult(
        accepted,
        answer.stream()
            .filter(result -> result.outcome() == SendResult.Outcome.RELEASED)
            .findFirst()
            .orElse(accepted ? null : answer.get(0)));
  }
}
