package io.restante.engine.notification;

import io.restante.platform.config.ProcessState;

/**
 * Detects that WildFly is suspending or stopping. It reads an MBean, because WildFly does not
 * notify applications.
 */
public final class ServerSuspension {
  private ServerSuspension() {}

  /** Returns true from the beginning of a suspension or a stop. */
  public static boolean hasBegun() {
    return ProcessState.isSuspended() && !ProcessState.isStarting();
  }
}
