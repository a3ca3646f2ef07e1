package io.restante.queue;

import io.restante.access.Caller;
import io.restante.error.RestanteException;
import jakarta.ejb.EJBTransactionRequiredException;
import jakarta.ejb.Local;
import java.util.List;
import java.util.UUID;
import java.util.function.Function;

/**
 * The work queues of Restante, for applications on the same server. Bound at {@code
 * java:global/restante/restante-ejb/QueuesBean!io.restante.queue.Queues}.
 *
 * <p>A producer sends messages with {@link #enqueue}. A consumer processes them in three steps:
 *
 * <ol>
 *   <li>It leases messages with {@link #receive}, in a transaction of its own.
 *   <li>It processes each message before its lease expires, or renews the lease.
 *   <li>It acknowledges the message with {@link #acknowledgeAtCommit} or {@link #settle}, in the
 *       transaction that stores the results.
 * </ol>
 *
 * <p>If the last transaction is rolled back, the message stays leased. When its lease expires, it
 * is delivered again.
 *
 * <ul>
 *   <li><b>Transactions.</b> Each call joins the JTA transaction of the caller, and takes effect
 *       when this transaction commits. Without a transaction, the call has one of its own.
 *   <li><b>Locks.</b> The methods {@code …AtCommit} usually take no lock of the queue, and never
 *       before the commit. Each other write locks the queue until the transaction ends, and other
 *       producers and consumers wait for that. Keep such transactions short. If a transaction locks
 *       several queues, begin with the one that was created first.
 *   <li><b>Blocking.</b> All calls block. None waits for new messages.
 *   <li><b>Grants.</b> The caller needs the same capabilities as over REST: {@code queue:enqueue}
 *       to send, and {@code queue:consume} to receive and settle.
 * </ul>
 *
 * <p>A refused call throws a {@link RestanteException}, which marks the transaction for rollback.
 * Every method can throw these codes:
 *
 * <ul>
 *   <li>{@code VALIDATION_FAILED}: an argument is malformed or out of bounds.
 *   <li>{@code NOT_FOUND}: the queue does not exist, or the caller has no grant on it.
 *   <li>{@code FORBIDDEN}: the caller has a grant on the queue, but lacks the capability.
 *   <li>{@code RATE_LIMITED}: the caller was refused too often for lack of a grant.
 *   <li>{@code UNAVAILABLE}: the database does not respond, or did not accept the change. Repeat
 *       the whole transaction.
 *   <li>{@code RECOVERY_REQUIRED}: an administrator must repair the queue.
 *   <li>{@code UNKNOWN_OUTCOME}, only without a transaction of the caller: the database connection
 *       was lost during the commit.
 * </ul>
 */
@Local
public interface Queues {
  /**
   * Sends a message. Safe to repeat: if the queue already has the message, in any state, the result
   * is a duplicate, and nothing is stored. Messages are the same if the same principal has sent
   * them with the same id, ordering key, headers and payload. Their times may differ.
   *
   * @throws RestanteException {@code CONFLICT} if the queue has another message with this id;
   *     {@code RESOURCE_EXHAUSTED} if the queue is full
   */
  EnqueueReceipt enqueue(Caller caller, OutgoingMessage message);

  /**
   * Sends a JSON payload with a generated id, when the caller's transaction commits. If the queue
   * refuses the message, the transaction is rolled back, and its commit fails.
   *
   * <p>The commit takes no lock of the queue, so that many transactions can commit at once. The
   * exceptions are a queue with strict order, and one that is nearly full. The counters of the
   * queue follow within a second.
   *
   * @return the id of the message
   * @throws RestanteException {@code RESOURCE_EXHAUSTED} if the transaction sends more than 64 MiB
   * @throws EJBTransactionRequiredException if the caller has no transaction
   */
  default String enqueueAtCommit(Caller caller, QueueAddress queue, String payload) {
    return enqueueAtCommit(caller, id -> OutgoingMessage.of(queue, id, payload));
  }

  /**
   * Sends any message with a generated id, as {@link #enqueueAtCommit(Caller, QueueAddress,
   * String)} does.
   *
   * @param withId returns the message for the generated id, such as {@code id ->
   *     OutgoingMessage.of(queue, id, json).withPriority(9)}
   */
  default String enqueueAtCommit(Caller caller, Function<String, OutgoingMessage> withId) {
    return enqueueAtCommit(caller, withId.apply(UUID.randomUUID().toString()));
  }

  /**
   * Sends a message with the caller's id, when the caller's transaction commits. The commit locks
   * the queue to check the id. It ignores a duplicate, and fails with {@code CONFLICT} if the queue
   * has another message with this id.
   *
   * @return the id of the message
   * @throws EJBTransactionRequiredException if the caller has no transaction
   */
  default String enqueueAtCommit(Caller caller, OutgoingMessage message) {
    return enqueue(caller, message).messageId();
  }

  /**
   * Acknowledges a delivery when the caller's transaction commits, usually without a lock of the
   * queue. If the lease is no longer valid then, the transaction is rolled back, and its commit
   * fails with {@code STALE_LEASE} or {@code LEASE_EXPIRED}. The counters of the queue follow
   * within a second.
   *
   * @param token the token of the delivery
   * @throws RestanteException {@code TOKEN_INVALID} if the token does not belong to this queue and
   *     caller
   * @throws EJBTransactionRequiredException if the caller has no transaction
   */
  default void acknowledgeAtCommit(Caller caller, QueueAddress queue, String token) {
    settle(caller, queue, Settlement.ACK, DeliverySettlement.of(token));
  }

  /**
   * Leases the next messages. If the transaction is rolled back, they were never leased.
   *
   * <p>A lease begins when this call has locked the queue, not at the commit. So the rest of the
   * transaction takes time from the lease.
   *
   * <p>A call with a {@link ReceiveRequest#requestId()} can be repeated: while its leases are
   * valid, it returns the same deliveries.
   *
   * @return the deliveries, or an empty list if no message is available
   * @throws RestanteException {@code DISPATCH_PAUSED} if the queue is paused. If the request id was
   *     used before: {@code STALE_LEASE} or {@code LEASE_EXPIRED} if one of its leases is no longer
   *     valid, {@code STORAGE_DAMAGED} if a body cannot be decrypted, {@code CONFLICT} if the
   *     request was a different one
   */
  List<Delivery> receive(Caller caller, QueueAddress queue, ReceiveRequest request);

  /**
   * Leases messages as {@link #receive} does. The result also says if the next one is too large.
   */
  default DeliveryPage<Delivery> receivePage(
      Caller caller, QueueAddress queue, ReceiveRequest request) {
    return DeliveryPage.of(receive(caller, queue, request));
  }

  /**
   * Settles a delivery, or renews its lease. A {@link Settlement#RENEW} can be repeated. If another
   * settlement is repeated, it fails with {@code STALE_LEASE}.
   *
   * @return the new state of the message
   * @throws RestanteException {@code TOKEN_INVALID} if the token does not belong to this queue and
   *     caller; {@code STALE_LEASE} if the message was settled, leased again, redriven or
   *     cancelled; {@code LEASE_EXPIRED}. Nothing is changed then
   */
  MessageState settle(
      Caller caller, QueueAddress queue, Settlement settlement, DeliverySettlement delivery);

  /**
   * Returns the committed policy, counters and backlog of a queue. Takes no lock. Needs the
   * capability {@code queue:inspect} or {@code queue:manage}.
   */
  default QueueState state(Caller caller, QueueAddress queue) {
    throw new UnsupportedOperationException("This implementation does not show queues.");
  }
}
