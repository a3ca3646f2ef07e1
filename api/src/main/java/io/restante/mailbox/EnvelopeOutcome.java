package io.restante.mailbox;

/**
 * How an envelope left its mailbox. It is stored only for an envelope that was submitted while its
 * mailbox had {@link Acknowledgements#OUTCOME}.
 */
public enum EnvelopeOutcome {
  /** The recipient has committed the envelope. */
  ACKNOWLEDGED,
  /** The envelope was discarded, with a {@link DiscardReason}. */
  DISCARDED,
  /**
   * A later envelope with the same {@link Submission#replaceKey} has replaced the envelope. The
   * recipient may have pulled it before.
   */
  REPLACED,
  /** The time to live has passed. The recipient may have pulled the envelope before. */
  EXPIRED
}
