package io.restante.queue.redrive;

import io.restante.engine.pipeline.RequestDecision;
import io.restante.error.RestanteException;
import io.restante.queue.message.QueueMessage;
import io.restante.queue.redrive.RedriveJob.Outcome;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Moves the messages of one transaction of a redrive job to another queue, up to a limit of bytes.
 */
final class RedriveToQueueBatch implements Function<QueueMessage, Outcome> {
  static final int MAX_BYTES = 4 << 20;

  private final Function<QueueMessage, ?> move;
  private final Predicate<QueueMessage> isOverdue;
  private final Runnable requireGrants;
  private long bytes;

  /**
   * @param isOverdue tells whether a message is refused for its expiry
   * @param requireGrants throws if the principal of the job has lost a grant
   */
  RedriveToQueueBatch(
      Function<QueueMessage, ?> move, Predicate<QueueMessage> isOverdue, Runnable requireGrants) {
    this.move = move;
    this.isOverdue = isOverdue;
    this.requireGrants = requireGrants;
  }

  /**
   * Moves a message. Skips it if the target will not accept it later either.
   *
   * @throws RestanteException if the job must wait. The batch is then rolled back
   */
  @Override
  public Outcome apply(QueueMessage message) {
    if (bytes >= MAX_BYTES) {
      return Outcome.LATER;
    }
    RestanteException refusal = RequestDecision.from(() -> move.apply(message)).refusal();
    if (refusal != null && refusal.code().retryable()) {
      if (bytes == 0) {
        throw refusal;
      }
      return Outcome.LATER;
    }
    if (refusal != null) {
      // The target also refuses a message if a grant was revoked after the batch began.
      requireGrants.run();
    }
    bytes += message.bytes();
    if (refusal == null) {
      return Outcome.REDRIVEN;
    }
    return isOverdue.test(message) ? Outcome.EXPIRED : Outcome.refused(refusal.code());
  }
}
