package io.restante.queue.deadletter;

import io.restante.access.Protection;
import io.restante.engine.deadletter.DeadLetterTargets;
import io.restante.queue.QueueAddress;
import io.restante.queue.store.QueueEntry;
import io.restante.queue.store.QueueStore;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Optional;

/**
 * Reads the protected fields and headers of a dead-letter queue or expiry queue from the table of
 * queues, in the caller's transaction.
 */
@ApplicationScoped
class StoredDeadLetterTargets implements DeadLetterTargets {
  @Inject private QueueStore queues;

  @Override
  public Optional<Protection> protection(QueueAddress target) {
    return queues.find(target).map(QueueEntry::protection);
  }
}
