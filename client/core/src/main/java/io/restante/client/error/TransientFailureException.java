package io.restante.client.error;

import io.restante.client.json.JsonObject;

/** The request was not done. It may succeed later. */
public final class TransientFailureException extends RestanteClientException {
  private static final long serialVersionUID = 1L;

  public TransientFailureException(JsonObject problem, Throwable cause) {
    super(problem, "", cause);
  }
}
