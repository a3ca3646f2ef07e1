package io.restante.spring;

import org.springframework.transaction.NoTransactionException;
import org.springframework.transaction.interceptor.TransactionAspectSupport;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** Asks the {@link ListenerCall} before the commit of a transaction that has used {@code once}. */
final class OnceGuard implements TransactionSynchronization {
  private final ListenerCall call;
  private final int intactBefore;
  private final Runnable outer;

  private OnceGuard(ListenerCall call) {
    this.call = call;
    this.intactBefore = call.intact();
    this.outer = call.replaceRollBack(OnceGuard::markForRollback);
  }

  /** Guards the current transaction, if a listener runs on this thread. */
  static void register() {
    if (TransactionSynchronizationManager.isSynchronizationActive() && !isRegistered()) {
      ListenerCall.current()
          .map(OnceGuard::new)
          .ifPresent(TransactionSynchronizationManager::registerSynchronization);
    }
  }

  /** Returns true if a listener has used {@code once} in the current transaction. */
  static boolean isRegistered() {
    return TransactionSynchronizationManager.isSynchronizationActive()
        && TransactionSynchronizationManager.getSynchronizations().stream()
            .anyMatch(OnceGuard.class::isInstance);
  }

  @Override
  public void beforeCommit(boolean readOnly) {
    call.requireCommit(intactBefore);
  }

  @Override
  public void afterCompletion(int status) {
    call.replaceRollBack(outer);
  }

  /** Unlike a refused commit, this keeps the exception of the listener. */
  private static void markForRollback() {
    try {
      TransactionAspectSupport.currentTransactionStatus().setRollbackOnly();
    } catch (NoTransactionException notDeclarative) {
      // The commit is refused instead.
    }
  }
}
