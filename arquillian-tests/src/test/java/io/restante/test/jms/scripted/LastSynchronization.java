package io.restante.test.jms.scripted;

import jakarta.transaction.Synchronization;
import jakarta.transaction.TransactionSynchronizationRegistry;

/** A synchronization that registers itself again, so that it runs after those of Restante. */
public final class LastSynchronization implements Synchronization {
  private static final int ROUNDS = 3;

  private final TransactionSynchronizationRegistry registry;
  private final Runnable before;
  private final Runnable after;
  private int calls;

  private LastSynchronization(
      TransactionSynchronizationRegistry registry, Runnable before, Runnable after) {
    this.registry = registry;
    this.before = before;
    this.after = after;
  }

  /** Runs one task just before the commit of the transaction, and the other after its end. */
  public static void register(
      TransactionSynchronizationRegistry registry, Runnable before, Runnable after) {
    registry.registerInterposedSynchronization(new LastSynchronization(registry, before, after));
  }

  @Override
  public void beforeCompletion() {
    if (++calls < ROUNDS) {
      registry.registerInterposedSynchronization(this);
    } else {
      before.run();
    }
  }

  @Override
  public void afterCompletion(int status) {
    after.run();
  }
}
