package io.restante.amqp.link;

import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import io.restante.error.ValidationFailedException;
import io.restante.protocol.ErrorConditions;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.apache.qpid.proton.amqp.Binary;
import org.apache.qpid.proton.amqp.messaging.Accepted;
import org.apache.qpid.proton.amqp.messaging.AmqpValue;
import org.apache.qpid.proton.amqp.transaction.Declare;
import org.apache.qpid.proton.amqp.transaction.Declared;
import org.apache.qpid.proton.amqp.transaction.Discharge;
import org.apache.qpid.proton.amqp.transaction.TransactionErrors;
import org.apache.qpid.proton.amqp.transport.ConnectionError;
import org.apache.qpid.proton.amqp.transport.ErrorCondition;
import org.apache.qpid.proton.engine.Delivery;
import org.apache.qpid.proton.engine.Receiver;

/** A link to the coordinator. If it ends, its open transactions roll back. */
final class TransactionLink extends IncomingLink {
  static final int MAX_MESSAGE_BYTES = 4 << 10;

  private final ConnectionTransactions transactions;
  private final Set<Binary> declared = new HashSet<>();
  private int committing;

  TransactionLink(PeerConnection peer, Receiver receiver, ConnectionTransactions transactions) {
    super(peer, receiver, MAX_MESSAGE_BYTES, false);
    this.transactions = transactions;
  }

  @Override
  void onMessage(ArrivedMessage arrived) {
    Delivery delivery = arrived.delivery();
    try {
      List<Object> body = arrived.message().require().body();
      Object request =
          body.size() == 1 && body.get(0) instanceof AmqpValue value ? value.getValue() : null;
      if (request instanceof Declare declare) {
        declare(delivery, declare);
      } else if (request instanceof Discharge discharge) {
        discharge(delivery, discharge);
      } else {
        throw new ValidationFailedException("message", "must be a declare or a discharge");
      }
    } catch (RestanteException refusal) {
      peer.shared().metrics().refused(refusal.code());
      reject(delivery, ErrorConditions.of(refusal));
    }
  }

  @Override
  void work() {
    replenish(committing, () -> true);
  }

  @Override
  void stop(LinkEndCause cause) {
    super.stop(cause);
    declared.forEach(id -> transactions.discharge(id).ifPresent(AmqpTransaction::rollBack));
  }

  @Override
  boolean isIdle() {
    return committing == 0;
  }

  @Override
  LinkReport report() {
    return new LinkReport("COORDINATOR", null, endpoint().getCredit(), committing);
  }

  private void declare(Delivery delivery, Declare request) {
    if (request.getGlobalId() != null) {
      throw ErrorConditions.unsupported(
          "Distributed transactions are not supported. Use the session beans.");
    }
    Declared answer = new Declared();
    answer.setTxnId(transactions.declare().id());
    declared.add(answer.getTxnId());
    answer(delivery, answer);
  }

  private void discharge(Delivery delivery, Discharge request) {
    Optional<AmqpTransaction> transaction =
        declared.remove(request.getTxnId())
            ? transactions.discharge(request.getTxnId())
            : Optional.empty();
    if (transaction.isEmpty()) {
      reject(delivery, ConnectionTransactions.unknown());
    } else if (Objects.requireNonNullElse(request.getFail(), false)) {
      transactions.rolledBack();
      transaction.get().rollBack();
      answer(delivery, Accepted.getInstance());
    } else {
      committing++;
      transaction.get().commit(refusal -> onCommit(delivery, refusal));
    }
  }

  private void onCommit(Delivery delivery, RestanteException refusal) {
    wake();
    committing--;
    if (refusal == null) {
      answer(delivery, Accepted.getInstance());
      return;
    }
    transactions.rolledBack();
    peer.shared().metrics().refused(refusal.code());
    if (refusal.code() == ErrorCode.UNKNOWN_OUTCOME) {
      // Clients take each rejection for a rollback, but a lost connection for doubt.
      peer.fail(ErrorConditions.of(ConnectionError.CONNECTION_FORCED, refusal));
    } else {
      reject(delivery, rollback(refusal));
    }
  }

  /**
   * AMQP demands the condition {@code amqp:transaction:rollback}. But Qpid JMS reports this one
   * condition as a transaction in doubt, and each other as a rollback.
   */
  private ErrorCondition rollback(RestanteException refusal) {
    return Objects.toString(peer.client(), "").startsWith("QpidJMS")
        ? ErrorConditions.of(refusal)
        : ErrorConditions.of(TransactionErrors.TRANSACTION_ROLLBACK, refusal);
  }
}
