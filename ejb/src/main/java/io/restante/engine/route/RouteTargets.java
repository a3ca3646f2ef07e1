package io.restante.engine.route;

import io.restante.access.Protection;
import io.restante.queue.QueueAddress;
import java.util.Optional;

/**
 * Finds the queues to which routes lead, so that {@link DeadLetterRouting} need not know their
 * store.
 */
public interface RouteTargets {
  /** Returns the protection of a queue, or nothing if the queue does not exist. */
  Optional<Protection> protection(QueueAddress target);
}
