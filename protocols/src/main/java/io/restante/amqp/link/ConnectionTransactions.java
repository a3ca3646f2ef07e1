package io.restante.amqp.link;

import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import io.restante.protocol.ErrorConditions;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.apache.qpid.proton.amqp.Binary;
import org.apache.qpid.proton.amqp.messaging.Accepted;
import org.apache.qpid.proton.amqp.transaction.TransactionErrors;
import org.apache.qpid.proton.amqp.transaction.TransactionalState;
import org.apache.qpid.proton.amqp.transport.ErrorCondition;

/**
 * Tracks the transactions of one connection from their declare to their discharge. Each session can
 * use each of them.
 */
final class ConnectionTransactions {
  private final PeerConnection peer;
  private final Map<Binary, AmqpTransaction> open = new HashMap<>();
  private int rollbacks;
  private boolean hasEndedDeliveries;

  ConnectionTransactions(PeerConnection peer) {
    this.peer = peer;
  }

  /**
   * @throws RestanteException RESOURCE_EXHAUSTED if too many are open
   */
  AmqpTransaction declare() {
    int limit = peer.shared().config().transactions();
    if (open.size() >= limit) {
      throw new RestanteException(
          ErrorCode.RESOURCE_EXHAUSTED,
          "A connection may have at most " + limit + " open transactions.");
    }
    AmqpTransaction transaction = new AmqpTransaction(peer);
    open.put(transaction.id(), transaction);
    return transaction;
  }

  /** Returns a transaction, which takes no more work. Returns nothing if the id is unknown. */
  Optional<AmqpTransaction> discharge(Binary id) {
    return Optional.ofNullable(open.remove(id));
  }

  void rolledBack() {
    rollbacks++;
  }

  int rollbacks() {
    return rollbacks;
  }

  boolean isEmpty() {
    return open.isEmpty();
  }

  Optional<AmqpTransaction> find(Binary id) {
    return Optional.ofNullable(open.get(id));
  }

  /** Notes that a link has ended with messages that its receiver had not settled. */
  void endedDeliveries() {
    hasEndedDeliveries = true;
  }

  /**
   * Notes an outcome for a delivery that no link has. If its link has ended, the message is
   * released already, so the commit must fail (AMQP 4.4.2). Otherwise, a range has only included
   * settled ones.
   */
  void missedOutcome(Binary id) {
    if (hasEndedDeliveries) {
      find(id)
          .ifPresent(
              transaction ->
                  transaction.fail(
                      new RestanteException(
                          ErrorCode.STALE_LEASE,
                          "The link of a message had ended before its outcome, so the message was released. Settle it before the detach.")));
    }
  }

  /** Adds the outcome of a receiver to its transaction. */
  void settle(TransactionalState state, UnsettledDeliveries.Message message, boolean isEnvelope) {
    AmqpTransaction transaction = open.get(state.getTxnId());
    if (transaction == null) {
      message.rolledBack();
      message.submit();
      peer.fail(unknown());
      return;
    }
    if (isEnvelope || !(state.getOutcome() instanceof Accepted)) {
      transaction.fail(
          ErrorConditions.unsupported(
              "A transaction can only accept messages, and no envelopes. Settle the others outside of it."));
    }
    transaction.settle(message);
  }

  void tick() {
    open.values().forEach(AmqpTransaction::tick);
  }

  static ErrorCondition unknown() {
    return ErrorConditions.of(
        TransactionErrors.UNKNOWN_ID, "The connection has no open transaction with this id.");
  }
}
