package io.restante.client.error;

import io.restante.client.json.JsonObject;
import io.restante.error.ErrorCode;

/** The server has rejected the request, and would reject it again. */
public final class RequestRejectedException extends RestanteClientException {
  private static final long serialVersionUID = 1L;

  public RequestRejectedException(JsonObject problem) {
    super(problem, "", null);
  }

  /**
   * Returns true if the rejection also holds for earlier attempts of the request. The server checks
   * token and grants before the key, and a proxy knows no keys. So their refusals say nothing about
   * an earlier attempt.
   */
  public boolean decidesEarlierAttempts() {
    return code() != ErrorCode.UNAUTHENTICATED
        && code() != ErrorCode.FORBIDDEN
        && !codeName().startsWith("HTTP_");
  }
}
