package io.restante.transaction.lastresource.table;

import jakarta.transaction.Synchronization;
import jakarta.transaction.TransactionSynchronizationRegistry;

/**
 * Runs a step after all other synchronizations of a transaction. It registers itself again while
 * another one follows it. The step must catch no error of SQL.
 */
final class FinalSynchronization implements Synchronization {
  /** Ends the repetition on a server that does not show its synchronizations. */
  private static final int MAX_ROUNDS = 32;

  private final ServerInternals server;
  private final TransactionSynchronizationRegistry registry;
  private final Runnable beforeCommit;
  private final Runnable afterEnd;
  private int rounds;

  /**
   * @param afterEnd runs once for each registration
   */
  FinalSynchronization(
      ServerInternals server,
      TransactionSynchronizationRegistry registry,
      Runnable beforeCommit,
      Runnable afterEnd) {
    this.server = server;
    this.registry = registry;
    this.beforeCommit = beforeCommit;
    this.afterEnd = afterEnd;
  }

  @Override
  public void beforeCompletion() {
    if (registry.getRollbackOnly()) {
      return;
    }
    if (++rounds < MAX_ROUNDS && !server.isLastSynchronization(this)) {
      registry.registerInterposedSynchronization(this);
    } else {
      beforeCommit.run();
    }
  }

  @Override
  public void afterCompletion(int status) {
    afterEnd.run();
  }
}
