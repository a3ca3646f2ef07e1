package io.restante.client.outbox;

/** The effect of a rejected item on the other items of its target. */
public enum OnRejected {
  /** The other items are sent. */
  CONTINUE,
  /** The other items wait until the rejected one is retried or deleted. */
  BLOCK
}
