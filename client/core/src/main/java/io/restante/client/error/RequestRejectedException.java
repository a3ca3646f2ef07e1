package io.restante.client.error;

import io.restante.client.json.JsonObject;

/** The server has rejected the request, and would reject it again. */
public final class RequestRejectedException extends RestanteClientException {
  private static final long serialVersionUID = 1L;

  public RequestRejectedException(JsonObject problem) {
    super(problem, "", null);
  }
}
