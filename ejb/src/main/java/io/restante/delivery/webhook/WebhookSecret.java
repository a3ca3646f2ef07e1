package io.restante.delivery.webhook;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.HexFormat;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * The secret with which webhook calls are signed, so that the receiver recognizes them. It is a
 * text with 256 random bits. Its characters are the key for HMAC-SHA-256.
 */
record WebhookSecret(String text) {
  static final String PREFIX = "rws_";
  private static final String ALGORITHM = "HmacSHA256";
  private static final int BYTES = 32;
  private static final int EVENT_CHARACTERS = 32;
  private static final SecureRandom RANDOM = new SecureRandom();

  static WebhookSecret generate() {
    byte[] secret = new byte[BYTES];
    RANDOM.nextBytes(secret);
    return new WebhookSecret(
        PREFIX + Base64.getUrlEncoder().withoutPadding().encodeToString(secret));
  }

  /** Returns {@code Restante-Signature}, which signs the timestamp, a dot and the body. */
  String sign(long timestamp, String body) {
    return "v1=" + hmac(timestamp + "." + body);
  }

  /**
   * Returns {@code Restante-Event}. It is the same for every attempt, and does not reveal the
   * number of events.
   */
  String event(long eventId) {
    return hmac("event " + eventId).substring(0, EVENT_CHARACTERS);
  }

  private String hmac(String input) {
    try {
      Mac mac = Mac.getInstance(ALGORITHM);
      mac.init(new SecretKeySpec(text.getBytes(UTF_8), ALGORITHM));
      return HexFormat.of().formatHex(mac.doFinal(input.getBytes(UTF_8)));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("Every JDK has HmacSHA256.", e);
    }
  }

  @Override
  public String toString() {
    return PREFIX + "…";
  }
}
