package io.restante.jms.connection;

import io.restante.jms.server.JtaTransactions;
import io.restante.jms.spi.Refusal;
import jakarta.jms.JMSException;
import jakarta.transaction.HeuristicMixedException;
import jakarta.transaction.HeuristicRollbackException;
import jakarta.transaction.InvalidTransactionException;
import jakarta.transaction.NotSupportedException;
import jakarta.transaction.RollbackException;
import jakarta.transaction.Status;
import jakarta.transaction.SystemException;
import jakarta.transaction.Transaction;
import jakarta.transaction.TransactionManager;
import java.util.Objects;
import javax.naming.NamingException;
import org.jboss.logging.Logger;

/**
 * Holds the uncommitted sends and receives of a transacted session, or the unacknowledged receives
 * of a {@code CLIENT_ACKNOWLEDGE} session. It is a transaction of the server that is on the thread
 * only during a call of the session. So it has the same limits, locks and commit as that of a bean,
 * and the server ends it if the application forgets it.
 */
final class LocalTransaction {
  private static final Logger LOG = Logger.getLogger(LocalTransaction.class);

  /** Null until the first send or receive, so an idle session cannot time out. */
  private Transaction open;

  private boolean closed;

  private interface Step {
    void run(TransactionManager manager)
        throws JMSException,
            SystemException,
            NotSupportedException,
            InvalidTransactionException,
            RollbackException,
            HeuristicMixedException,
            HeuristicRollbackException;
  }

  /** Runs a send or an acknowledgement in the transaction. */
  synchronized void add(JtaTransactions.Call call) throws JMSException {
    if (closed) {
      throw JmsExceptions.illegal("The session is closed.");
    }
    apart(
        manager -> {
          if (open == null) {
            manager.begin();
            open = manager.getTransaction();
            JtaTransactions.markAsLocal();
          } else {
            manager.resume(open);
          }
          call.run();
        });
  }

  /**
   * Runs an acknowledgement of {@code CLIENT_ACKNOWLEDGE}. Such a session has no unit of work that
   * a timeout could break. So it continues in a new transaction.
   */
  synchronized void addOrRestart(JtaTransactions.Call acknowledgement) throws JMSException {
    if (open != null && !JtaTransactions.isActive(open)) {
      LOG.warn(
          "A session with CLIENT_ACKNOWLEDGE has not acknowledged within the transaction timeout, so its messages are delivered again. Acknowledge earlier.");
      rollback();
    }
    add(acknowledgement);
  }

  synchronized void commit() throws JMSException {
    end(
        manager -> {
          if (manager.getStatus() == Status.STATUS_ROLLEDBACK) {
            manager.rollback();
            throw new RollbackException("It has timed out.");
          }
          manager.commit();
        });
  }

  synchronized void rollback() throws JMSException {
    end(TransactionManager::rollback);
  }

  synchronized void close() throws JMSException {
    closed = true;
    rollback();
  }

  private void end(Step ending) throws JMSException {
    Transaction ended = open;
    open = null;
    if (ended != null) {
      apart(
          manager -> {
            manager.resume(ended);
            ending.run(manager);
          });
    }
  }

  /** Runs a step without the thread's own transaction, and takes ours off the thread afterwards. */
  private static void apart(Step step) throws JMSException {
    JtaTransactions.outside(
        () -> {
          try {
            TransactionManager manager = JtaTransactions.manager();
            try {
              step.run(manager);
            } finally {
              manager.suspend();
            }
          } catch (RollbackException | HeuristicRollbackException failure) {
            throw error(
                Refusal.ROLLED_BACK, "The transaction of the session was rolled back.", failure);
          } catch (HeuristicMixedException
              | SystemException
              | NamingException
              | NotSupportedException
              | InvalidTransactionException failure) {
            throw error(
                Refusal.UNAVAILABLE,
                "The transaction of the session has failed. A commit may have succeeded.",
                failure);
          }
        });
  }

  static JMSException error(String code, String text, Exception failure) {
    Throwable cause = Objects.requireNonNullElse(failure.getCause(), failure);
    JMSException error =
        JmsExceptions.of(
            new Refusal(
                code, cause.getMessage() == null ? text : text + " " + cause.getMessage(), false));
    error.setLinkedException(failure);
    return error;
  }
}
