package io.restante.client.request;

/** Why {@link MailboxRequests#stream} has returned. */
public enum MailStreamEnd {
  /** The handler has returned false. */
  STOPPED,
  /** A newer stream has replaced this one. Do not reconnect, or the two replace each other. */
  REPLACED,
  /** The connection, the token or the node has ended. Reconnect after a random delay. */
  DISCONNECTED
}
