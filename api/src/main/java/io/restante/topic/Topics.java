package io.restante.topic;

import io.restante.access.Caller;
import io.restante.error.RestanteException;
import io.restante.queue.DeliveryPage;
import io.restante.queue.DeliverySettlement;
import io.restante.queue.MessageState;
import io.restante.queue.ReceiveRequest;
import io.restante.queue.Settlement;
import jakarta.ejb.EJBTransactionRequiredException;
import jakarta.ejb.Local;
import java.util.List;

/**
 * The topics of Restante, for applications on the same server. Bound at {@code
 * java:global/restante/restante-ejb/TopicsBean!io.restante.topic.Topics}.
 *
 * <p>A topic keeps events in their order, and any number of readers page through them.
 *
 * <ul>
 *   <li><b>Transactions.</b> Each call joins the JTA transaction of the caller, and takes effect
 *       when this transaction commits. Without a transaction, the call has one of its own.
 *   <li><b>Locks.</b> {@link #publish} locks the topic until the transaction ends, and other
 *       producers wait for that. So publish late in the transaction, but before calls that use a
 *       group or a queue. {@link #receive} and {@link #settle} lock the group until the transaction
 *       ends. {@link #publishAtCommit} locks the topic only while the transaction commits.
 *   <li><b>Grants.</b> The caller needs the same capabilities as over REST: {@code topic:publish}
 *       to publish, {@code topic:read} to read, and {@code group:consume} to receive and settle.
 * </ul>
 *
 * <p>A refused call throws a {@link RestanteException}, which marks the transaction for rollback.
 * Besides the codes below, every method can throw {@code VALIDATION_FAILED}, {@code NOT_FOUND},
 * {@code FORBIDDEN}, {@code RATE_LIMITED} and {@code UNAVAILABLE}.
 */
@Local
public interface Topics {
  /**
   * Publishes events, all or none. Safe to repeat: if the topic already has an event with the same
   * id and content, the result is a duplicate, and nothing is stored.
   *
   * @param events up to 100 events
   * @return a receipt for each event, in their order
   * @throws RestanteException {@code DISPATCH_PAUSED} if the topic is paused; {@code
   *     MESSAGE_ID_CONFLICT} if the topic has another event with this id; {@code REVISION_CONFLICT}
   *     if the topic is not in the expected state; {@code RESOURCE_EXHAUSTED} if it is full; {@code
   *     RECOVERY_REQUIRED} if an administrator must repair it
   */
  List<PublishReceipt> publish(Caller caller, List<OutgoingEvent> events);

  /**
   * Publishes events when the caller's transaction commits. Other producers wait only for the
   * commit, not for the rest of the transaction. If an event is refused, the transaction is rolled
   * back, and its commit fails.
   *
   * <p>Several calls in a transaction may name topics in any order. The commit locks all of them in
   * the same order as other writes.
   *
   * <p>The transaction must not use groups or queues: they would be locked before the topic, and
   * two such transactions could block each other.
   *
   * @param events up to 100 events
   * @throws EJBTransactionRequiredException if the caller has no transaction
   */
  void publishAtCommit(Caller caller, List<OutgoingEvent> events);

  /**
   * Returns a page of events. Takes no locks, and does not wait for new events.
   *
   * @throws RestanteException {@code HISTORY_UNAVAILABLE} if events after the given position were
   *     removed; {@code REVISION_CONFLICT} if the topic has another generation; {@code
   *     STORAGE_DAMAGED} if an event cannot be decrypted
   */
  EventPage read(Caller caller, TopicAddress topic, EventQuery query);

  /**
   * Leases the next events of a group. Does not wait for new events. If the transaction is rolled
   * back, the attempt does not count. So receive outside the transaction that processes an event.
   *
   * @throws RestanteException {@code DISPATCH_PAUSED} if the group or the topic is paused; {@code
   *     HISTORY_UNAVAILABLE} if events were removed that the group needs; {@code RECOVERY_REQUIRED}
   *     if an administrator must repair the group or the topic
   */
  List<EventDelivery> receive(Caller caller, GroupAddress group, ReceiveRequest request);

  /** Leases events as {@link #receive} does. The result also says if the next one is too large. */
  default DeliveryPage<EventDelivery> receivePage(
      Caller caller, GroupAddress group, ReceiveRequest request) {
    return DeliveryPage.of(receive(caller, group, request));
  }

  /**
   * Settles a delivery. If it is acknowledged in the transaction of its effect, both commit or
   * neither does.
   *
   * @return the new state of the event in the group
   * @throws RestanteException {@code TOKEN_INVALID} if the token is of another group, generation or
   *     caller; {@code STALE_LEASE} if the event is finished or was leased again; {@code
   *     LEASE_EXPIRED} if the lease has expired
   */
  MessageState settle(
      Caller caller, GroupAddress group, Settlement settlement, DeliverySettlement delivery);
}
