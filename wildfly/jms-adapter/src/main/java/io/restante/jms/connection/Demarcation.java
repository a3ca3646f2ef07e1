package io.restante.jms.connection;

/** What ends the transactions of a factory's sessions. */
public enum Demarcation {
  /** The transaction of the calling thread, if it has one. */
  CONTAINER,

  /** Nothing: each send and receive takes effect at once. */
  NONE,

  /** The application, by the mode of its session, as outside a server. */
  LOCAL
}
