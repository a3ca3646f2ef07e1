package io.restante.mailbox;

import io.restante.error.ValidationFailedException;
import io.restante.identifier.Identifiers;
import io.restante.identifier.Ids;
import java.util.Objects;

/**
 * An envelope to submit.
 *
 * @param mailbox the mailbox of the recipient
 * @param messageId the id of the envelope, chosen by the sender. Sender and message id identify the
 *     envelope in its mailbox
 * @param body the content. Restante does not interpret it. The array is not copied, so do not
 *     change it until the transaction has ended
 * @param protocolVersion the version of the content. The settings of the instance list the allowed
 *     versions, by default only 1
 * @param contentType the content type for the recipient, 1 to 128 printable ASCII characters, or
 *     null
 * @param ttlSeconds the time to live, or null for the default of the mailbox. The instance refuses
 *     less than its minimum (60 by default), and cuts more than its maximum. Must be null if the
 *     mailbox has {@link Retention#UNTIL_FINALIZED}
 * @param acknowledgeTo the name of a mailbox in the same domain that gets an acknowledgement when
 *     the envelope is finalized, or null. The sender must be allowed to receive from it. Must be
 *     null if the mailbox sends no acknowledgements
 * @param wake false if the envelope must cause no call of a webhook
 * @param reportTo the name of a queue in the same domain that gets an {@link OutcomeReport} for the
 *     envelope, or null. The sender needs {@code queue:enqueue} on it, and the mailbox {@link
 *     Acknowledgements#OUTCOME}. Must be null with {@code acknowledgeTo}
 * @param replaceKey a key with the form of a message id, or null. The envelope replaces the pending
 *     envelope of the same sender with this key. The recipient may have pulled that one already.
 *     The mailbox needs {@link Acknowledgements#OUTCOME} and {@link Retention#TIMED}. Must be null
 *     with {@code acknowledgeTo}
 */
public record Submission(
    MailboxAddress mailbox,
    String messageId,
    byte[] body,
    int protocolVersion,
    String contentType,
    Long ttlSeconds,
    String acknowledgeTo,
    boolean wake,
    String reportTo,
    String replaceKey) {
  /** The default version of the content. */
  public static final int DEFAULT_PROTOCOL_VERSION = 1;

  private static final int MAX_CONTENT_TYPE = 128;

  /**
   * @throws ValidationFailedException if a field is out of bounds
   */
  public Submission {
    Objects.requireNonNull(mailbox);
    Ids.require("messageId", messageId);
    if (body == null) {
      throw new ValidationFailedException("body", "must be present, in base64");
    }
    if (contentType != null && !isPrintableAscii(contentType)) {
      throw new ValidationFailedException(
          "contentType", "must be 1 to " + MAX_CONTENT_TYPE + " printable ASCII characters");
    }
    if (ttlSeconds != null && ttlSeconds < 1) {
      throw new ValidationFailedException("ttlSeconds", "must be a positive number of seconds");
    }
    if (acknowledgeTo != null) {
      Identifiers.require("acknowledgeTo", acknowledgeTo);
    }
    if (reportTo != null) {
      Identifiers.require("reportTo", reportTo);
    }
    if (replaceKey != null) {
      Ids.require("replaceKey", replaceKey);
    }
    if (acknowledgeTo != null && (reportTo != null || replaceKey != null)) {
      throw new ValidationFailedException(
          "acknowledgeTo", "must be absent with reportTo and with replaceKey");
    }
  }

  /** Returns a submission with default values, and without an acknowledgement. */
  public static Submission of(MailboxAddress mailbox, String messageId, byte[] body) {
    return new Submission(
        mailbox, messageId, body, DEFAULT_PROTOCOL_VERSION, null, null, null, true, null, null);
  }

  /**
   * Returns the same submission with an acknowledgement.
   *
   * @param ownMailbox the name of a mailbox in the same domain from which the sender may receive
   */
  public Submission acknowledgedTo(String ownMailbox) {
    return new Submission(
        mailbox,
        messageId,
        body,
        protocolVersion,
        contentType,
        ttlSeconds,
        ownMailbox,
        wake,
        reportTo,
        replaceKey);
  }

  /** Returns the same submission with a report of its outcome to a queue of the same domain. */
  public Submission reportedTo(String queue) {
    return new Submission(
        mailbox,
        messageId,
        body,
        protocolVersion,
        contentType,
        ttlSeconds,
        acknowledgeTo,
        wake,
        queue,
        replaceKey);
  }

  /** Returns the same submission, which replaces the sender's pending envelope with this key. */
  public Submission replacing(String key) {
    return new Submission(
        mailbox,
        messageId,
        body,
        protocolVersion,
        contentType,
        ttlSeconds,
        acknowledgeTo,
        wake,
        reportTo,
        key);
  }

  /** Returns the same submission without a call of a webhook. Streams and pulls still get it. */
  public Submission withoutWake() {
    return new Submission(
        mailbox,
        messageId,
        body,
        protocolVersion,
        contentType,
        ttlSeconds,
        acknowledgeTo,
        false,
        reportTo,
        replaceKey);
  }

  private static boolean isPrintableAscii(String text) {
    return !text.isEmpty()
        && text.length() <= MAX_CONTENT_TYPE
        && text.chars().allMatch(c -> c >= ' ' && c <= '~');
  }
}
