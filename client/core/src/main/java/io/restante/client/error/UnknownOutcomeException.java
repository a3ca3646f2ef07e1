package io.restante.client.error;

import io.restante.client.json.JsonObject;

/**
 * The request may have been done. The same call on {@code client.withIdempotencyKey(key())} finds
 * out.
 */
public final class UnknownOutcomeException extends RestanteClientException {
  private static final long serialVersionUID = 1L;

  private final String key;

  public UnknownOutcomeException(JsonObject problem, String key, Throwable cause) {
    super(
        problem,
        " The request may have been done. Repeat it with the key of this exception.",
        cause);
    this.key = key;
  }

  /** Returns the idempotency key of the call. For a receive, it is the request id. */
  public String key() {
    return key;
  }
}
