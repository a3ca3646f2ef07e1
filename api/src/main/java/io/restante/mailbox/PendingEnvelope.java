package io.restante.mailbox;

import java.time.Instant;

/**
 * An envelope that its recipient has not finalized.
 *
 * @param sender the id of the principal that submitted the envelope. For an acknowledgement, the
 *     acknowledger: see {@link SubmitReceipt#acknowledger()}
 * @param messageId the id that the sender gave the envelope
 * @param sequence the position in the mailbox. Later envelopes have higher sequences, and no
 *     sequence is used twice
 * @param kind whether this is a message or an acknowledgement
 * @param acceptedAt the time at which the envelope was accepted
 * @param expiresAt the time at which the envelope expires unless it is finalized, or null if it
 *     never does
 * @param protocolVersion the version of the content, as the sender set it
 * @param contentType the content type, as the sender set it, or null
 * @param body the body, or null for an acknowledgement
 * @param outcomeVisible whether the sender can learn the {@link EnvelopeOutcome}, with the reason
 *     of a discard
 */
public record PendingEnvelope(
    String sender,
    String messageId,
    long sequence,
    EnvelopeKind kind,
    Instant acceptedAt,
    Instant expiresAt,
    int protocolVersion,
    String contentType,
    byte[] body,
    boolean outcomeVisible) {

  /** Returns the identity with which the envelope is finalized. */
  public EnvelopeIdentity identity() {
    return new EnvelopeIdentity(sender, messageId);
  }
}
