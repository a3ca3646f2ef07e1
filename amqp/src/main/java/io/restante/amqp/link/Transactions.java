package io.restante.amqp.link;

import io.restante.amqp.AmqpMetrics;
import io.restante.amqp.Conditions;
import io.restante.amqp.resource.Item;
import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import io.restante.pipeline.Decision;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.apache.qpid.proton.amqp.Binary;
import org.apache.qpid.proton.amqp.messaging.Accepted;
import org.apache.qpid.proton.amqp.transaction.TransactionErrors;
import org.apache.qpid.proton.amqp.transaction.TransactionalState;
import org.apache.qpid.proton.amqp.transport.ErrorCondition;
import org.apache.qpid.proton.engine.Delivery;

/** The open transactions of a connection. Each session can use each of them. */
final class Transactions {
  private final Peer peer;
  private final Map<Binary, Transaction> open = new HashMap<>();
  private int rollbacks;

  Transactions(Peer peer) {
    this.peer = peer;
  }

  /**
   * @throws RestanteException RESOURCE_EXHAUSTED if too many are open
   */
  Transaction declare() {
    int limit = peer.shared().config().transactions();
    if (open.size() >= limit) {
      throw new RestanteException(
          ErrorCode.RESOURCE_EXHAUSTED,
          "A connection may have at most " + limit + " open transactions.");
    }
    Transaction transaction = new Transaction(peer);
    open.put(transaction.id(), transaction);
    return transaction;
  }

  /** Returns a transaction, which takes no more work. Returns nothing if the id is unknown. */
  Optional<Transaction> discharge(Binary id) {
    return Optional.ofNullable(open.remove(id));
  }

  void rolledBack() {
    rollbacks++;
  }

  int rollbacks() {
    return rollbacks;
  }

  /** Adds a transfer to its transaction, and answers it. */
  void send(TransactionalState state, Delivery delivery, Decision<Item> item, int bytes) {
    Transaction transaction = open.get(state.getTxnId());
    if (transaction == null) {
      IncomingLink.answer(delivery, IncomingLink.rejected(unknown()));
      return;
    }
    RestanteException refusal = transaction.send(item, bytes);
    TransactionalState answer = new TransactionalState();
    answer.setTxnId(state.getTxnId());
    answer.setOutcome(
        refusal == null ? Accepted.getInstance() : IncomingLink.rejected(Conditions.of(refusal)));
    if (refusal != null) {
      peer.shared().metrics().transfer(AmqpMetrics.Transfer.REJECTED);
    }
    IncomingLink.answer(delivery, answer);
  }

  /** Adds the outcome of a receiver to its transaction. */
  void settle(TransactionalState state, Unsettled.Message message, boolean isEnvelope) {
    Transaction transaction = open.get(state.getTxnId());
    if (transaction == null) {
      message.rolledBack();
      peer.fail(unknown());
      return;
    }
    if (isEnvelope || !(state.getOutcome() instanceof Accepted)) {
      transaction.fail(
          Conditions.unsupported(
              "A transaction can only accept messages, and no envelopes. Settle the others outside of it."));
    }
    transaction.settle(message);
  }

  void tick() {
    open.values().forEach(Transaction::tick);
  }

  static ErrorCondition unknown() {
    return Conditions.of(
        TransactionErrors.UNKNOWN_ID, "The connection has no open transaction with this id.");
  }
}
