package io.restante.saga;

import io.restante.access.Caller;
import io.restante.error.RestanteException;
import jakarta.ejb.Local;
import java.util.Optional;

/**
 * The sagas of Restante, for applications on the same server. Bound at {@code
 * java:global/restante/restante-ejb/SagasBean!io.restante.saga.Sagas}.
 *
 * <ul>
 *   <li><b>Transactions.</b> Each call joins the JTA transaction of the caller. Without a
 *       transaction, a write has one of its own.
 *   <li><b>Locks.</b> A write locks the saga until the transaction ends, and its deadline waits for
 *       that. Use mailboxes and records before sagas, and sagas before schedules, topics and
 *       queues.
 *   <li><b>Grants.</b> The caller needs {@code saga:manage}, and the grants to send the items that
 *       it stores.
 * </ul>
 *
 * <p>A refused call throws a {@link RestanteException}, which marks the transaction for rollback.
 * Every method can throw the codes that {@link io.restante.queue.Queues} lists. A write throws
 * {@code REVISION_CONFLICT} if the saga has another revision, and {@code CONFLICT} if its state is
 * final.
 */
@Local
public interface Sagas {
  /** Begins a saga, which must not exist. */
  SagaStatus begin(Caller caller, SagaAddress saga, SagaChange change);

  /** Replaces the data and the deadline, and adds steps. A saga that has timed out runs again. */
  SagaStatus change(Caller caller, SagaAddress saga, long revision, SagaChange change);

  /**
   * Completes a saga, and removes its deadline.
   *
   * @param data a JSON value that replaces the data, or null
   */
  SagaStatus complete(Caller caller, SagaAddress saga, long revision, String data);

  /**
   * Cancels a saga, and sends all its undo items, the last step first. Also locks their targets. If
   * the principal that stored an item may no longer send it, the item is sent as the caller, who
   * then needs the grant.
   *
   * @param data a JSON value that replaces the data, or null
   * @throws RestanteException the refusal of a target. Then no item is sent
   */
  SagaStatus cancel(Caller caller, SagaAddress saga, long revision, String data);

  /** Returns a saga, or nothing if it does not exist. Locks nothing. */
  Optional<SagaDetails> find(Caller caller, SagaAddress saga);
}
