package io.restante.mailbox.store;

import io.restante.mailbox.MailboxAddress;
import io.restante.mailbox.Submission;
import io.restante.platform.keys.KeyRing;
import io.restante.platform.keys.KeyedDigest;
import io.restante.platform.keys.MissingKeyException;
import io.restante.platform.keys.Sha256;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Optional;

/**
 * The encryption of bodies. Each body is encrypted for its envelope, so it cannot be decrypted in
 * another mailbox or under another identity. No method takes a lock or a connection.
 */
@ApplicationScoped
public class EnvelopeEncryption {
  private KeyRing keys;

  /** For the container. */
  protected EnvelopeEncryption() {}

  @Inject
  EnvelopeEncryption(KeyRing keys) {
    this.keys = keys;
  }

  /**
   * Returns a body as it will be stored. If the mailbox requires it, the body is encrypted with the
   * current key.
   */
  public StoredBody store(String sender, Submission submission, MailboxEntry mailbox) {
    byte[] body = submission.body();
    KeyedDigest digest =
        digest(new Identity(mailbox.id(), sender, submission.messageId()), sha256(body));
    if (!mailbox.encrypted()) {
      return StoredBody.clear(body, digest);
    }
    byte[] bytes =
        keys.encrypt(body, purpose(submission.mailbox(), sender, submission.messageId()));
    return new StoredBody(bytes, KeyRing.encryptionKey(bytes).orElseThrow(), digest, body.length);
  }

  /**
   * Returns the submitted body, or nothing if the stored one is damaged: its row has another key,
   * the body was changed, or it belongs to another envelope.
   *
   * @throws MissingKeyException if this node lacks its key
   */
  Optional<byte[]> decrypt(MailboxAddress mailbox, StoredEnvelope envelope) {
    EnvelopeHead head = envelope.head();
    Optional<byte[]> clear =
        head.isEncrypted()
            ? keys.decrypt(envelope.body(), head.encryptionKey(), purpose(mailbox, head))
            : Optional.of(envelope.body());
    return clear.filter(body -> digest(head.identity(), sha256(body)).matches(head.digest()));
  }

  /** Returns the body encrypted with the current key, or nothing if the stored one is damaged. */
  Optional<byte[]> encryptAgain(MailboxAddress mailbox, StoredEnvelope envelope) {
    return decrypt(mailbox, envelope)
        .map(body -> keys.encrypt(body, purpose(mailbox, envelope.head())));
  }

  /**
   * Returns the digest of a body. It depends on the envelope, so that equal bodies have different
   * digests.
   */
  KeyedDigest digest(Identity envelope, byte[] sha256OfBody) {
    return keys.digest(
        "envelope "
            + envelope.mailboxId()
            + ' '
            + envelope.sender()
            + ' '
            + envelope.messageId()
            + ' ',
        sha256OfBody);
  }

  static byte[] sha256(byte[] bytes) {
    return Sha256.of(bytes);
  }

  private static String purpose(MailboxAddress mailbox, EnvelopeHead envelope) {
    return purpose(mailbox, envelope.sender(), envelope.messageId());
  }

  /** Returns the text for which the body of an envelope is encrypted. */
  public static String purpose(MailboxAddress mailbox, String sender, String messageId) {
    return KeyRing.purpose("envelope ", mailbox.domain(), mailbox.mailbox(), sender, messageId);
  }
}
