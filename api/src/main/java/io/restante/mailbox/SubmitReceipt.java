package io.restante.mailbox;

import java.time.Instant;

/**
 * The result of {@link Mailboxes#submit}. It does not show how many envelopes the recipient has.
 *
 * @param messageId the id of the envelope
 * @param acceptedAt the time at which the envelope was first accepted
 * @param expiresAt the time at which the envelope expires unless it is finalized, or null if it
 *     never does
 * @param duplicate whether the same envelope was accepted before
 * @param state the state of the envelope, or null if the mailbox sends no acknowledgements
 * @param acknowledger the sender of the acknowledgement that will follow, or null if the first
 *     submit asked for none
 */
public record SubmitReceipt(
    String messageId,
    Instant acceptedAt,
    Instant expiresAt,
    boolean duplicate,
    State state,
    String acknowledger) {
  /** The state of an envelope, as far as its sender may know it. */
  public enum State {
    /** The recipient has not finalized the envelope. */
    PENDING,
    /** The recipient has committed or discarded the envelope. */
    FINALIZED,
    /** The envelope has expired. Only an envelope with {@link Submission#reportTo} shows this. */
    EXPIRED,
    /** A later envelope with the same {@link Submission#replaceKey} has replaced the envelope. */
    REPLACED
  }
}
