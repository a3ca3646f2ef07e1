package io.restante.jms.server;

import io.restante.jms.spi.Engine;
import jakarta.jms.JMSException;
import jakarta.transaction.InvalidTransactionException;
import jakarta.transaction.Status;
import jakarta.transaction.SystemException;
import jakarta.transaction.Transaction;
import jakarta.transaction.TransactionManager;
import jakarta.transaction.TransactionSynchronizationRegistry;
import javax.naming.InitialContext;
import javax.naming.NamingException;

/** Inspects and suspends the JTA transaction of the calling thread. */
public final class JtaTransactions {
  private static volatile TransactionManager manager;
  private static volatile TransactionSynchronizationRegistry registry;

  /** A call of Jakarta Messaging. */
  public interface Call {
    void run() throws JMSException;
  }

  private JtaTransactions() {}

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

  /** Returns true if a transaction can still commit. */
  public static boolean isActive(Transaction transaction) throws JMSException {
    try {
      return transaction.getStatus() == Status.STATUS_ACTIVE;
    } catch (SystemException failure) {
      throw failed(failure);
    }
  }

  /** Returns true if the server is known to have rolled back the thread's transaction. */
  static boolean hasTimedOut() {
    try {
      return manager().getStatus() == Status.STATUS_ROLLEDBACK;
    } catch (NamingException | SystemException unknown) {
      return false;
    }
  }

  /** Gives the thread's transaction the resource {@link Engine#LOCAL_TRANSACTION}. */
  @SuppressWarnings("BanJNDI") // The name is a constant.
  public static void markAsLocal() throws JMSException {
    try {
      if (registry == null) {
        registry = InitialContext.doLookup("java:jboss/TransactionSynchronizationRegistry");
      }
      registry.putResource(Engine.LOCAL_TRANSACTION, true);
    } catch (NamingException failure) {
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
