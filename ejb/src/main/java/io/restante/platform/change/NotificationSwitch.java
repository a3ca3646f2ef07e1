package io.restante.platform.change;

import jakarta.enterprise.context.ApplicationScoped;

/**
 * Tells whether all nodes report their changes and arrivals, so that this node need not poll for
 * them. The switch is off until the first read of the change log, and while a restore has emptied
 * that log.
 */
@ApplicationScoped
public class NotificationSwitch {

  private volatile boolean on;

  /** Returns the state at the last read of the change log. Runs no statement. */
  public boolean isOn() {
    return on;
  }

  void set(boolean isOn) {
    on = isOn;
  }
}
