package io.restante.platform.database;

import jakarta.transaction.Status;
import jakarta.transaction.Synchronization;

/**
 * Runs an action after the transaction was committed. If the transaction is rolled back, nothing
 * runs. To be registered as an interposed synchronization.
 *
 * <p>The action also runs after an unknown outcome, which WildFly reports as a commit. So it may
 * only wake others, or keep what a later transaction checks. {@code CallersConnection.isCommitted}
 * tells the two apart.
 */
public record AfterCommitAction(Runnable then) implements Synchronization {

  @Override
  public void beforeCompletion() {}

  @Override
  public void afterCompletion(int status) {
    if (status == Status.STATUS_COMMITTED) {
      then.run();
    }
  }
}
