package io.restante.queue.administration;

import io.restante.queue.QueueState;

/**
 * A queue in a list. The age in its backlog and the rates are those of the last sample.
 *
 * @param forward null if the queue has none
 */
public record ListedQueue(
    QueueState state, long sentPerMinute, long finishedPerMinute, ForwardHealth forward) {
  /** The result of the last batches of a forward. */
  public enum ForwardHealth {
    OK,
    FAILING
  }
}
