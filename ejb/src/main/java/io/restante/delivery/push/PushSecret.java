package io.restante.delivery.push;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.restante.content.Base64Text;
import io.restante.error.ValidationFailedException;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.Base64;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** A secret in the form of Standard Webhooks: a prefix, and 256 random bits in base64. */
record PushSecret(String text) {
  private static final String PREFIX = "whsec_";
  private static final String ALGORITHM = "HmacSHA256";
  private static final int BYTES = 32;
  private static final SecureRandom RANDOM = new SecureRandom();

  static PushSecret generate() {
    byte[] key = new byte[BYTES];
    RANDOM.nextBytes(key);
    return new PushSecret(PREFIX + Base64.getEncoder().encodeToString(key));
  }

  /**
   * Returns a secret that a caller has chosen. Standard Webhooks allows 24 to 64 bytes.
   *
   * @throws ValidationFailedException if it has another form
   */
  static PushSecret of(String given) {
    return Base64Text.decode(given.strip().replaceFirst("^" + PREFIX, ""))
        .filter(key -> key.length >= 24 && key.length <= 64)
        .map(key -> new PushSecret(PREFIX + Base64.getEncoder().encodeToString(key)))
        .orElseThrow(
            () ->
                new ValidationFailedException(
                    "secret", "must be whsec_ and 24 to 64 bytes in base64"));
  }

  /** Returns one entry of the header {@code webhook-signature}. */
  String sign(String id, long timestamp, byte[] body) {
    try {
      Mac mac = Mac.getInstance(ALGORITHM);
      mac.init(
          new SecretKeySpec(
              Base64.getDecoder().decode(text.substring(PREFIX.length())), ALGORITHM));
      mac.update((id + "." + timestamp + ".").getBytes(US_ASCII));
      return "v1," + Base64.getEncoder().encodeToString(mac.doFinal(body));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("Every JDK has HmacSHA256.", e);
    }
  }

  @Override
  public String toString() {
    return PREFIX + "…";
  }
}
