package io.restante.inbox.service;

import io.restante.platform.database.TransactionRetry;
import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import java.util.function.Supplier;

/** Runs a read beside the caller's transaction, which {@code RestanteDS} must not join. */
@Stateless
@TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
public class OutsideTransaction {
  public <T> T call(Supplier<T> read) {
    try {
      return read.get();
    } catch (RuntimeException failure) {
      throw TransactionRetry.translate(failure);
    }
  }

  public void run(Runnable check) {
    Object unused =
        call(
            () -> {
              check.run();
              return null;
            });
  }
}
