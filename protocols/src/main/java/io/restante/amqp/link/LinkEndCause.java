package io.restante.amqp.link;

/** The way in which a link ends. */
public enum LinkEndCause {
  /** The client or the node has closed it. */
  CLOSED,
  /** The connection was lost, so the consumer may have crashed in its work. */
  BROKEN
}
