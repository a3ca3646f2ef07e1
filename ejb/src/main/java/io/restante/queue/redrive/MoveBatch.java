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
  private long bytes;

  MoveBatch(Move move) {
    this.move = move;
  }

  /**
   * Moves a message. Skips it if the target will not accept it later either.
   *
   * @throws RestanteException if the job must wait, and this batch has nothing to commit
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
    bytes += message.bytes();
    return refusal == null ? Outcome.REDRIVEN : Outcome.SKIPPED;
  }
}
