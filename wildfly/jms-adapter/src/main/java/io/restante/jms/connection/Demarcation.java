package io.restante.jms.connection;

/** The transaction demarcation of the sessions of a connection factory. */
enum Demarcation {
  /** The transaction of the calling thread, if it has one. */
  CONTAINER,

  /** Nothing: each send and receive takes effect at once. */
  NONE,

  /** The application, by the mode of its session, as outside a server. */
  LOCAL
}
