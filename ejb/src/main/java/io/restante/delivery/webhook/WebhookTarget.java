package io.restante.delivery.webhook;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.restante.platform.keys.KeyRing;
import java.util.Optional;

/**
 * The URL and the secret of a webhook. They are stored encrypted, and can be decrypted only for
 * their own mailbox or domain.
 */
record WebhookTarget(WebhookUrl url, WebhookSecret secret) {
  private static final char SEPARATOR = '\n';

  byte[] encrypt(KeyRing keys, String purpose) {
    return keys.encrypt((url.text() + SEPARATOR + secret.text()).getBytes(US_ASCII), purpose);
  }

  /**
   * Returns the URL and the secret, or nothing if they cannot be decrypted.
   *
   * @throws io.restante.platform.keys.MissingKeyException if this node does not have the encryption
   *     key
   */
  static Optional<WebhookTarget> decrypt(
      KeyRing keys, String purpose, byte[] encrypted, long encryptionKey) {
    return keys.decrypt(encrypted, encryptionKey, purpose)
        .map(bytes -> new String(bytes, US_ASCII))
        .map(
            text -> {
              int between = text.indexOf(SEPARATOR);
              return new WebhookTarget(
                  WebhookUrl.parse(text.substring(0, between)),
                  new WebhookSecret(text.substring(between + 1)));
            });
  }
}
