package io.restante.client.outbox;

/** The state of an item in the outbox. */
public enum OutboxState {
  /** The server has not confirmed the item. */
  PENDING,
  /** The server has stored the envelope, and its {@code ACK} envelope has not arrived. */
  SENT,
  /** The server has refused the item for good. */
  REJECTED
}
