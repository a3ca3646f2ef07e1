package io.restante.client.monitor;

/** The decision that a worker has taken for a message, an event or an envelope. */
public enum HandlerOutcome {
  /** The handler has returned. */
  ACKNOWLEDGED,
  /** The handler has failed or was too slow. The message is nacked; an envelope stays pending. */
  FAILED,
  /** The message is given back, and the attempt does not count. */
  RELEASED,
  /** The message is parked. */
  DEAD_LETTERED,
  /** The envelope is discarded. */
  DISCARDED
}
