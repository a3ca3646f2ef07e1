package io.restante.engine.command;

import jakarta.ejb.ConcurrencyManagement;
import jakarta.ejb.ConcurrencyManagementType;
import jakarta.ejb.Singleton;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import java.util.function.Supplier;

/**
 * Runs work of Restante on a thread of another application. The container gives the thread the
 * class loader and the JNDI names of Restante, and suspends its transaction. So no bean that is
 * created during the call keeps a part of that application.
 */
@Singleton
@ConcurrencyManagement(ConcurrencyManagementType.BEAN)
@TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
public class ForeignThreads {

  public <T> T call(Supplier<T> work) {
    return work.get();
  }
}
