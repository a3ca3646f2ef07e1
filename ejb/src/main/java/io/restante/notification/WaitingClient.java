package io.restante.notification;

/** The client of a receive. It may disconnect at any time. */
public interface WaitingClient {
  /**
   * Returns false if the client has disconnected. Must not fail or block, because the queue or
   * group is locked.
   */
  boolean isThere();

  /** Fails if the client's token became invalid while the request waited. */
  default void authenticate() {}
}
