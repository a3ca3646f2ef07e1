package io.restante.client.session;

/** The state of a message after a commit. The first decision is final. */
public enum CommitStatus {
  /** This call has committed the message. */
  COMMITTED,
  /** The message was committed before. */
  ALREADY_COMMITTED,
  /** The message was discarded before. It stays discarded. */
  ALREADY_DISCARDED
}
