package io.restante.mailbox.store;

import io.restante.mailbox.EnvelopeKind;
import io.restante.mailbox.Submission;
import io.restante.platform.keys.KeyedDigest;
import java.util.Optional;

/**
 * An envelope that has no sequence yet.
 *
 * @param body the body as it will be stored
 * @param ttlSeconds null for the default of the mailbox
 * @param acknowledgeTo the id of the mailbox that receives the acknowledgement, or null
 * @param wake false if the sender wants no call of a webhook
 * @param tracking null if the sender cannot learn the outcome
 */
public record EnvelopeDraft(
    String sender,
    String messageId,
    EnvelopeKind kind,
    StoredBody body,
    int protocolVersion,
    String contentType,
    Long ttlSeconds,
    Long acknowledgeTo,
    boolean wake,
    OutcomeTracking tracking) {
  private static final byte[] NO_BODY = {};

  public static EnvelopeDraft of(
      String sender,
      Submission submission,
      StoredBody body,
      Long acknowledgeTo,
      OutcomeTracking tracking) {
    return new EnvelopeDraft(
        sender,
        submission.messageId(),
        EnvelopeKind.MESSAGE,
        body,
        submission.protocolVersion(),
        submission.contentType(),
        submission.ttlSeconds(),
        acknowledgeTo,
        submission.wake(),
        tracking);
  }

  /** Returns the acknowledgement of a finalized envelope. It is not acknowledged itself. */
  public static EnvelopeDraft acknowledgement(String acknowledger, String messageId) {
    return new EnvelopeDraft(
        acknowledger,
        messageId,
        EnvelopeKind.ACK,
        StoredBody.clear(NO_BODY, KeyedDigest.NONE),
        Submission.DEFAULT_PROTOCOL_VERSION,
        null,
        null,
        null,
        true,
        null);
  }

  /** Returns the room that the envelope takes. */
  public MailboxSpace room() {
    return new MailboxSpace(1, body.length());
  }

  public Optional<ReplaceKey> replaceKey(long mailboxId) {
    return ReplaceKey.of(mailboxId, sender, tracking);
  }
}
