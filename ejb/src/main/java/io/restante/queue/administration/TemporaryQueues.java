package io.restante.queue.administration;

import io.restante.access.Caller;
import io.restante.access.audit.AuditEntry;
import io.restante.access.audit.AuditTrail;
import io.restante.access.service.TemporaryNames;
import io.restante.engine.resource.TemporaryResource;
import io.restante.platform.precondition.Precondition;
import io.restante.platform.time.ExpiryClock;
import io.restante.queue.QueueAddress;
import io.restante.queue.QueueOrdering;
import io.restante.queue.QueuePolicy;
import io.restante.queue.service.QueueDirectory;
import io.restante.queue.store.QueueEntry;
import io.restante.queue.store.QueueStore;
import jakarta.ejb.Stateless;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;

/**
 * The queues that exist as long as a connection. Each has a deadline, which the node of the
 * connection extends. So if this node dies, another one deletes the queue.
 *
 * <p>A deletion locks the counters of the queue and then its row, as each change of a queue does.
 * An extension locks only the row.
 */
@Stateless
public class TemporaryQueues {
  private static final long MAX_MESSAGES = 1_000;
  private static final long MAX_BYTES = 16L << 20;

  @PersistenceContext private EntityManager entities;
  @Inject private QueueAdministration administration;
  @Inject private QueueStore store;
  @Inject private QueueDirectory directory;
  @Inject private AuditTrail audit;
  @Inject private ExpiryClock expiryClock;

  /** Creates a queue in the domain {@code main}. The caller needs the grant to create it. */
  public QueueEntry create(Caller caller) {
    QueueAddress address = QueueAddress.of(TemporaryNames.create(caller));
    administration.put(
        caller,
        address,
        new PolicyRequest(TemporaryQueues::policy, false),
        null,
        Precondition.NONE);
    QueueEntry queue = store.find(address).orElseThrow();
    extend(queue);
    return queue;
  }

  public void extend(QueueEntry queue) {
    TemporaryResource.QUEUE.extend(entities, queue.id(), expiryClock.laterTime());
  }

  public boolean isTemporary(QueueEntry queue) {
    return queue.address().queue().startsWith(TemporaryNames.PREFIX)
        && TemporaryResource.QUEUE.includes(entities, queue.id());
  }

  /**
   * Deletes a queue with its messages, if it still exists.
   *
   * @param principalId its creator, or null if its time is over
   */
  public void delete(QueueEntry queue, String principalId) {
    store
        .lockToChange(queue.id())
        .ifPresent(
            locked -> {
              store.deleteWithContent(locked);
              directory.changed(queue.id());
              audit.record(
                  AuditEntry.of(principalId, "queue.delete")
                      .on(queue.address())
                      .withDetail("temporary"));
            });
  }

  /** Deletes one queue whose time is over. Returns false if there is none. */
  public boolean deleteAbandoned() {
    return TemporaryResource.QUEUE.deleteAbandoned(
        entities,
        expiryClock.deletionTime(),
        ids -> store.entries(ids).forEach(queue -> delete(queue, null)));
  }

  private static QueuePolicy policy(QueuePolicy usual) {
    return usual.toBuilder()
        .maxStoredMessages(MAX_MESSAGES)
        .maxStoredBytes(MAX_BYTES)
        .maxInFlightMessages(MAX_MESSAGES)
        .maxInFlightBytes(MAX_BYTES)
        .ordering(QueueOrdering.STRICT_PER_KEY)
        .messageGroups(true)
        .build();
  }
}
