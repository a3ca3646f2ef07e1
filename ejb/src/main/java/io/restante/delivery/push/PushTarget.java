package io.restante.delivery.push;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.restante.delivery.webhook.WebhookUrl;
import java.time.Duration;
import java.time.Instant;

/**
 * Holds the URL, the secrets and the headers of a push subscription, and signs its HTTP calls.
 * These values are stored encrypted.
 *
 * @param former the secret before the last change, which also signs until {@code formerUntil}
 */
record PushTarget(
    WebhookUrl url,
    PushSecret secret,
    PushSecret former,
    Instant formerUntil,
    PushHeaders headers) {
  private static final Duration ROTATION_OVERLAP = Duration.ofDays(1);
  private static final String SEPARATOR = "\n";

  static PushTarget first(WebhookUrl url, PushSecret secret) {
    return new PushTarget(url, secret, secret, Instant.EPOCH, PushHeaders.NONE);
  }

  static PushTarget parse(byte[] clear) {
    String[] parts = new String(clear, US_ASCII).split(SEPARATOR, -1);
    return new PushTarget(
        WebhookUrl.parse(parts[0]),
        new PushSecret(parts[1]),
        new PushSecret(parts[2]),
        Instant.parse(parts[3]),
        PushHeaders.NONE);
  }

  /** Returns the stored form. The headers have a column of their own. */
  byte[] bytes() {
    return String.join(SEPARATOR, url.text(), secret.text(), former.text(), formerUntil.toString())
        .getBytes(US_ASCII);
  }

  PushTarget change(WebhookUrl other, PushSecret next, Instant now) {
    return next.equals(secret)
        ? new PushTarget(other, secret, former, formerUntil, headers)
        : new PushTarget(other, next, secret, now.plus(ROTATION_OVERLAP), headers);
  }

  PushTarget withHeaders(PushHeaders others) {
    return new PushTarget(url, secret, former, formerUntil, others);
  }

  /** Returns the header {@code webhook-signature}. */
  String sign(String id, Instant now, byte[] body) {
    String signature = secret.sign(id, now.getEpochSecond(), body);
    return now.isBefore(formerUntil)
        ? signature + " " + former.sign(id, now.getEpochSecond(), body)
        : signature;
  }
}
