package io.restante.engine.deadletter;

import io.restante.queue.QueueAddress;
import java.util.List;

/**
 * The ways on which Restante passes the messages of a queue on, without a consumer's request.
 *
 * @param routes its dead-letter queue and its expiry queue
 * @param forward the target of its forward in this installation, or null
 * @param isExternal whether the queue has a push, or a forward to a peer
 */
public record QueueOutlets(List<QueueAddress> routes, QueueAddress forward, boolean isExternal) {
  /** The outlets of a queue that does not exist. */
  public static final QueueOutlets NONE = new QueueOutlets(List.of(), null, false);

  /** Reads outlets without a lock, in the caller's transaction if there is one. */
  public interface Reader {
    QueueOutlets of(QueueAddress queue);
  }
}
