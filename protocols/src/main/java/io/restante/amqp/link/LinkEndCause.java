package io.restante.amqp.link;

/**
 * The reason why a link ends. It decides whether an unsettled message counts as a failed attempt.
 */
public enum LinkEndCause {
  /** The client or the node has closed it. */
  CLOSED,
  /** The connection was lost, so the consumer may have crashed in its work. */
  BROKEN
}
