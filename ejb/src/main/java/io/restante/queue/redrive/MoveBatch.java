package io.restante.queue.redrive;

import io.restante.error.RestanteException;
import io.restante.pipeline.Decision;
import io.restante.queue.message.QueueMessage;
import io.restante.queue.redrive.RedriveJob.Outcome;
import io.restante.queue.service.Move;
import java.util.function.Function;

/** The messages that one transaction of a redrive job moves to another queue. */
final class MoveBatch implements Function<QueueMessage, Outcome> {
  private static final int MAX_BYTES = 4 << 20;

  private final Move move;
  private final Runnable requireGrants;
  private long bytes;

  /**
   * @param requireGrants throws if the principal of the job has lost a grant
   */
  MoveBatch(Move move, Runnable requireGrants) {
    this.move = move;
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
    RestanteException refusal =
        Decision.from(() -> move.move(message, message.version(), null)).refusal();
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
    return move.source().isOverdue(message) ? Outcome.EXPIRED : Outcome.refused(refusal.code());
  }
}
