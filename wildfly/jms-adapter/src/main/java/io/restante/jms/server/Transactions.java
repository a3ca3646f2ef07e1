package io.restante.jms.server;

import jakarta.jms.JMSException;
import jakarta.transaction.InvalidTransactionException;
import jakarta.transaction.Status;
import jakarta.transaction.SystemException;
import jakarta.transaction.Transaction;
import jakarta.transaction.TransactionManager;
import javax.naming.InitialContext;
import javax.naming.NamingException;

/** The transaction of the calling thread. */
public final class Transactions {
  private static volatile TransactionManager manager;

  /** A call of Jakarta Messaging. */
  public interface Call {
    void run() throws JMSException;
  }

  private Transactions() {}

  @SuppressWarnings("BanJNDI") // The name is a constant.
  public static TransactionManager manager() throws NamingException {
    if (manager == null) {
      manager = InitialContext.doLookup("java:jboss/TransactionManager");
    }
    return manager;
  }

  /** Returns true if the thread has a transaction. */
  public static boolean isPresent() throws JMSException {
    try {
      return manager().getStatus() != Status.STATUS_NO_TRANSACTION;
    } catch (NamingException | SystemException failure) {
      throw failed(failure);
    }
  }

  /** Runs a call while the thread's transaction is suspended. */
  public static void outside(Call call) throws JMSException {
    try {
      Transaction suspended = manager().suspend();
      try {
        call.run();
      } finally {
        if (suspended != null) {
          manager().resume(suspended);
        }
      }
    } catch (NamingException | SystemException | InvalidTransactionException failure) {
      throw failed(failure);
    }
  }

  private static JMSException failed(Exception cause) {
    JMSException failure =
        new JMSException("The transaction manager has failed.", "INTERNAL", cause);
    failure.initCause(cause);
    return failure;
  }
}
