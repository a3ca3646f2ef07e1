package io.restante.test.start;

import jakarta.ejb.Asynchronous;
import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** The bean of {@link BusyApplication}. */
@Stateless
@TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
public class SlowReports {
  static final CompletableFuture<Void> END =
      new CompletableFuture<Void>().completeOnTimeout(null, 3, TimeUnit.MINUTES);

  @Asynchronous
  public void write() {
    END.join();
  }
}
