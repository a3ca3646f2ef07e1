package io.restante.engine.deadletter;

import io.restante.access.Protection;
import io.restante.queue.QueueAddress;
import java.util.Optional;

/**
 * Looks up whether a dead-letter queue or expiry queue exists, and which fields and headers it
 * protects. So {@link DeadLetterRouting} need not know how queues are stored.
 */
public interface DeadLetterTargets {
  /** Returns the protection of a queue, or nothing if the queue does not exist. */
  Optional<Protection> protection(QueueAddress target);
}
