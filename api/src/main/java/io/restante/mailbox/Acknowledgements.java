package io.restante.mailbox;

/** The acknowledgements that a mailbox sends to the senders of its envelopes. */
public enum Acknowledgements {
  /**
   * Senders do not learn whether an envelope was finalized. The receipt of a repeated submit does
   * not show it either.
   */
  NONE,
  /**
   * Senders learn that an envelope was finalized, but not whether it was committed or discarded.
   */
  FINALIZED,
  /**
   * Includes {@link #FINALIZED}. Senders also learn the {@link EnvelopeOutcome} of the envelopes
   * that they submit while the mailbox has this value, and can use {@link Submission#reportTo} and
   * {@link Submission#replaceKey}.
   */
  OUTCOME
}
