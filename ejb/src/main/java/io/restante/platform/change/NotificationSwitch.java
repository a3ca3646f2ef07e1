package io.restante.platform.change;

import jakarta.enterprise.context.ApplicationScoped;

/**
 * Tells whether all nodes report their changes and arrivals, so that this node need not poll for
 * them. The switch is on while the feature is on and no node of an earlier build runs. So it can go
 * off again, and the nodes notice that at different times.
 */
@ApplicationScoped
public class NotificationSwitch {
  /** The name of the feature. */
  public static final String FEATURE = "change-notifications";

  /** The migration that each node needs. */
  public static final int MIGRATION = 37;

  private volatile boolean on;

  /** Returns the state at the last read of the change log. Runs no statement. */
  public boolean isOn() {
    return on;
  }

  void set(boolean isOn) {
    on = isOn;
  }
}
