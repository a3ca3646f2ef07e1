package io.restante.client.session.store;

import io.restante.mailbox.DiscardReason;
import io.restante.mailbox.EnvelopeIdentity;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

/**
 * The outcome of a finalized message.
 *
 * @param reason the reason of the discard, or null for a commit
 * @param digest the SHA-256 of the plaintext
 * @param envelope the envelope that each commit or discard of the message acknowledges
 */
public record Tombstone(DiscardReason reason, byte[] digest, EnvelopeIdentity envelope) {
  public static Tombstone of(DiscardReason reason, byte[] plaintext, EnvelopeIdentity envelope) {
    return new Tombstone(reason, sha256(plaintext), envelope);
  }

  public boolean isDiscarded() {
    return reason != null;
  }

  public boolean matches(byte[] plaintext) {
    return MessageDigest.isEqual(digest, sha256(plaintext));
  }

  static byte[] sha256(byte[] bytes) {
    try {
      return MessageDigest.getInstance("SHA-256").digest(bytes);
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("The Java runtime has no SHA-256.", e);
    }
  }
}
