package io.restante.delivery.push;

import io.restante.delivery.webhook.WebhookUrl;
import io.restante.error.ValidationFailedException;
import java.util.Map;

/**
 * The requested settings of a push subscription, which delivers messages to an HTTP endpoint. An
 * absent field has its default.
 *
 * @param concurrency the most calls at the same time, on each node
 * @param newSecret whether a push that exists gets another secret
 * @param headers the headers of each call. Null keeps them, because a caller cannot read them back
 * @param secret the key that signs the calls. Null keeps it, or lets Restante create one
 */
public record PushRequest(
    String url,
    PushBody body,
    Integer timeoutSeconds,
    Integer concurrency,
    Boolean newSecret,
    Map<String, String> headers,
    String secret) {
  static final int MAX_TIMEOUT_SECONDS = 600;
  private static final int MAX_CONCURRENCY = 32;

  public PushRequest {
    if (url == null) {
      throw new ValidationFailedException("url", "is required");
    }
    url = WebhookUrl.parse(url).text();
    body = body == null ? PushBody.DELIVERY : body;
    timeoutSeconds = within("timeoutSeconds", timeoutSeconds, 30, MAX_TIMEOUT_SECONDS);
    concurrency = within("concurrency", concurrency, 8, MAX_CONCURRENCY);
    newSecret = Boolean.TRUE.equals(newSecret);
    headers = headers == null ? null : PushHeaders.of(headers).values();
    secret = secret == null ? null : PushSecret.of(secret).text();
    if (secret != null && newSecret) {
      throw new ValidationFailedException("secret and newSecret", "exclude each other");
    }
    // The normal form may have one more character, and must be read again.
    WebhookUrl.parse(url);
  }

  private static int within(String field, Integer value, int otherwise, int most) {
    if (value != null && (value < 1 || value > most)) {
      throw new ValidationFailedException(field, "must be 1 to " + most);
    }
    return value == null ? otherwise : value;
  }

  /** Returns no path and no query, which may contain secrets. */
  @Override
  public String toString() {
    return "a push to " + WebhookUrl.parse(url);
  }
}
