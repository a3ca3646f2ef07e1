package io.restante.client.error;

import io.restante.client.json.JsonObject;
import io.restante.error.ErrorCode;
import java.time.Duration;
import java.util.Optional;

/** A call that has failed. The subclass says whether the server has done it. */
public abstract sealed class RestanteClientException extends RuntimeException
    permits RequestRejectedException, TransientFailureException, UnknownOutcomeException {
  private static final long serialVersionUID = 1L;

  private final String problem;

  RestanteClientException(JsonObject problem, String advice, Throwable cause) {
    super(problem.text("code") + ": " + problem.text("detail") + advice, cause);
    this.problem = problem.toString();
  }

  /** Returns the exception for the problem document of a request or an item that was not done. */
  public static RestanteClientException of(JsonObject problem) {
    return problem.flag("retryable")
        ? new TransientFailureException(problem, null)
        : new RequestRejectedException(problem);
  }

  /**
   * Returns the code, or null if the server has not answered or has a code that is newer than this
   * client.
   */
  public ErrorCode code() {
    return problem().constant("code", ErrorCode.class);
  }

  /**
   * Returns the code of the server, or else one such as {@code CONNECT_FAILED}, {@code TIMEOUT} or
   * {@code HTTP_502}.
   */
  public String codeName() {
    return problem().text("code");
  }

  /** Returns what happened, for people to read. */
  public String detail() {
    return problem().text("detail");
  }

  /** Returns the id under which the server has logged the request, or null. */
  public String requestId() {
    return problem().text("requestId");
  }

  /** Returns the wait that the server has asked for. */
  public Optional<Duration> retryAfter() {
    return Optional.ofNullable(problem().number("retryAfterSeconds")).map(Duration::ofSeconds);
  }

  /**
   * Returns the whole problem document. That of an atomic command has its refused {@code members}.
   */
  public JsonObject problem() {
    return JsonObject.parse(problem);
  }
}
