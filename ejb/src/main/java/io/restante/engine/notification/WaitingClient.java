package io.restante.engine.notification;

import java.util.Optional;
import java.util.concurrent.Executor;

/** The client of a receive. It may disconnect at any time. */
public interface WaitingClient {
  /**
   * Returns false if the client has disconnected. Must not fail or block, because the queue or
   * group is locked.
   */
  boolean isThere();

  /** Fails if the client's token is no longer valid for its principal. Any thread may call this. */
  default void authenticate() {}

  /** Returns the holder of the next leases, if it is not the principal: see {@code HolderStore}. */
  default Optional<String> holder() {
    return Optional.empty();
  }

  /** Returns the executor on which the receive continues after a wait. */
  default Executor executor(Executor usual) {
    return usual;
  }

  /** Notes that the receive waits. The client can run the task to end the wait early. */
  default void waits(Runnable endOfWait) {}

  /**
   * Notes that the page of the receive has a large message. The client must run the task when the
   * page has left the node, or is dropped. Until then, other large messages may have to wait.
   */
  default void holds(Runnable freeMemory) {
    freeMemory.run();
  }
}
