package io.restante.installation.upgrade;

import jakarta.enterprise.context.ApplicationScoped;

/**
 * Tells whether this node may store forms that the last release misreads. {@link UpgradeService}
 * updates the answer before the node serves, and then every ten seconds. So a request takes no lock
 * and no connection here.
 *
 * <p>Another node may learn of the completion sooner. So code that reads a new form must not ask.
 */
@ApplicationScoped
public class UpgradeCompletion {
  private volatile boolean isComplete;

  /** Returns true if no node of an earlier build runs, and none can start any more. */
  public boolean isComplete() {
    return isComplete;
  }

  void update(boolean complete) {
    isComplete = complete;
  }
}
