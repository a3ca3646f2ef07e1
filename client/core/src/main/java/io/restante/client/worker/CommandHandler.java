package io.restante.client.worker;

import io.restante.client.request.AtomicCommand;

/** A handler whose effects commit together with the acknowledgement, so that they happen once. */
@FunctionalInterface
public interface CommandHandler<T> {
  /**
   * Returns the effects of a message. The worker adds the acknowledgement. After a {@code
   * REVISION_CONFLICT}, it calls this method again.
   */
  AtomicCommand handle(T message) throws Exception;
}
