package io.restante.mailbox;

/** The state of an envelope in an {@link EnvelopeStatus}. */
public enum EnvelopeState {
  /** The envelope waits in its mailbox. The recipient may have pulled it. */
  PENDING,
  /** The envelope no longer waits. Only its {@link EnvelopeOutcome} says that it has arrived. */
  FINALIZED,
  /** An administrator has set the envelope aside, because its body cannot be decrypted. */
  QUARANTINED
}
