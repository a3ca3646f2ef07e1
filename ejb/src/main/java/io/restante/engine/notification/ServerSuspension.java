package io.restante.engine.notification;

import io.restante.platform.config.ProcessState;

/** WildFly tells an application nothing of a suspension, but an MBean has the state. */
public final class ServerSuspension {
  private ServerSuspension() {}

  /** Returns true from the beginning of a suspension or a stop. */
  public static boolean hasBegun() {
    return ProcessState.isSuspended() && !ProcessState.isStarting();
  }
}
