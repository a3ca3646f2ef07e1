package io.restante.delivery.transfer;

import io.restante.queue.ReceiveRequest;
import java.util.List;

/**
 * Adapts the maximum number of messages in a batch to what the target of a forward accepts. The
 * size is not stored, so each node finds its own.
 */
final class AdaptiveBatchSize {
  /** Behind a fixed limit, one request in nine is refused. */
  private static final int BATCHES_BEFORE_DOUBLING = 8;

  private int messages = ReceiveRequest.MAX_MESSAGES;
  private int acceptedBatches;

  synchronized int messages() {
    return messages;
  }

  /**
   * Halves the size if the batch may have been too large. Doubles it after some full batches that
   * the target has accepted.
   *
   * @param answer the result for each message that was sent
   */
  synchronized void adapt(List<SendResult> answer) {
    if (answer.size() > 1 && answer.get(0).mayBeTooLarge()) {
      messages = Math.min(messages, answer.size() / 2);
      acceptedBatches = 0;
    } else if (answer.size() >= messages
        && answer.contains(SendResult.ACCEPTED)
        && ++acceptedBatches == BATCHES_BEFORE_DOUBLING) {
      messages = Math.min(2 * messages, ReceiveRequest.MAX_MESSAGES);
      acceptedBatches = 0;
    }
  }
}
