package io.restante.test.jms.scripted;

import jakarta.transaction.Synchronization;
import jakarta.transaction.TransactionSynchronizationRegistry;

/** Waits for a gate between the last statement of Restante and the commit. */
public final class BeforeTheCommit implements Synchronization {
  private final TransactionSynchronizationRegistry registry;
  private final String gate;
  private int calls;

  public BeforeTheCommit(TransactionSynchronizationRegistry registry, String gate) {
    this.registry = registry;
    this.gate = gate;
  }

  /** Restante registers itself again once, to be the last. */
  @Override
  public void beforeCompletion() {
    if (++calls < 3) {
      registry.registerInterposedSynchronization(this);
    } else {
      Gates.pass(gate);
    }
  }

  @Override
  public void afterCompletion(int status) {}
}
