package io.restante.transfer;

import java.util.List;

/**
 * The result of a batch for its forward.
 *
 * @param accepted whether the target has accepted a message
 * @param failure the reason to back off, or null
 * @param idle whether the source has no message that is leased or can be leased
 */
public record BatchResult(boolean accepted, SendResult failure, boolean idle) {
  static final BatchResult UNDECIDED = new BatchResult(false, null, false);
  static final BatchResult IDLE = new BatchResult(false, null, true);

  /**
   * Sums up the answer of the target. A parked message is a failure only if the target has accepted
   * no other. A batch that is too large is no failure, because a smaller one follows at once.
   */
  static BatchResult of(List<SendResult> answer) {
    if (answer.isEmpty() || (answer.size() > 1 && answer.get(0).isTooLarge())) {
      return UNDECIDED;
    }
    boolean accepted = answer.contains(SendResult.ACCEPTED);
    return new BatchResult(
        accepted,
        answer.stream()
            .filter(result -> result.outcome() == SendResult.Outcome.RELEASED)
            .findFirst()
            .orElse(accepted ? null : answer.get(0)),
        false);
  }
}
