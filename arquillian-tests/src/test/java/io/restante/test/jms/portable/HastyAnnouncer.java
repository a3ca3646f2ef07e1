package io.restante.test.jms.portable;

import jakarta.annotation.PostConstruct;
import jakarta.annotation.Resource;
import jakarta.ejb.Singleton;
import jakarta.ejb.Startup;
import jakarta.ejb.TransactionManagement;
import jakarta.ejb.TransactionManagementType;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSRuntimeException;
import jakarta.transaction.NotSupportedException;
import jakarta.transaction.SystemException;
import jakarta.transaction.UserTransaction;

/** Sends while its application starts, in a transaction of one second. Prints a refusal. */
@Singleton
@Startup
@TransactionManagement(TransactionManagementType.BEAN)
public class HastyAnnouncer {
  @Resource(lookup = "java:/restante/ConnectionFactory")
  private ConnectionFactory factory;

  @Resource private UserTransaction transaction;

  @PostConstruct
  void start() {
    try {
      transaction.setTransactionTimeout(1);
      transaction.begin();
      try (JMSContext jms = factory.createContext()) {
        jms.createProducer().send(jms.createQueue("hasty"), "started");
      } catch (JMSRuntimeException refusal) {
        System.out.println("Hasty: " + refusal.getErrorCode() + " " + refusal.getMessage());
      } finally {
        transaction.setTransactionTimeout(0);
        transaction.rollback();
      }
    } catch (NotSupportedException | SystemException failure) {
      throw new IllegalStateException(failure);
    }
  }
}
