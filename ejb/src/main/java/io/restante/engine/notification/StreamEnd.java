package io.restante.engine.notification;

/** Why an event stream has ended. Clients and metrics see these names. */
public enum StreamEnd {
  /** The connection was closed, or has broken. */
  DISCONNECTED,
  /** The client has not accepted a page within the write timeout. */
  SLOW,
  /** The principal has opened another stream of the mailbox with {@code replace=true}. */
  REPLACED,
  /** The token has expired, or was revoked. */
  UNAUTHENTICATED,
  /** The grant or the resource was removed. */
  REFUSED,
  /** The node stops, or is suspended. */
  STOPPING,
  /** A read has failed. */
  FAILED
}
