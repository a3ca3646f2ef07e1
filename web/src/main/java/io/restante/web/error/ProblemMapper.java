package io.restante.web.error;

import io.restante.error.ErrorCode;
import io.restante.error.NotFoundException;
import io.restante.error.RestanteException;
import io.restante.error.ValidationFailedException;
import io.restante.platform.database.TransactionRetry;
import io.restante.web.json.Json;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.ClientErrorException;
import jakarta.ws.rs.NotAllowedException;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.ext.ExceptionMapper;
import jakarta.ws.rs.ext.Provider;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jboss.logging.Logger;

/**
 * The mapper of every failure to a problem document. A failure that is not a {@link
 * RestanteException} becomes INTERNAL. The log has its request id and the classes of its causes,
 * but no messages, because these may contain data of the request.
 */
@Provider
public class ProblemMapper implements ExceptionMapper<Throwable> {
  /** The attribute of the servlet request that has the request id. */
  public static final String REQUEST_ID = "io.restante.requestId";

  static final String INTERNAL_ERROR =
      "Internal error. Report the request id to your administrator.";

  private static final String NOT_ALLOWED =
      "This path does not support the HTTP method of the request.";

  private static final Logger LOG = Logger.getLogger(ProblemMapper.class);

  @Context private HttpServletRequest request;

  @Override
  public Response toResponse(Throwable failure) {
    String requestId = String.valueOf(request.getAttribute(REQUEST_ID));
    RestanteException refusal = withLostPlus(refusal(failure, requestId));
    Problem problem = Problem.of(refusal, requestId);
    Response.ResponseBuilder response = response(problem, problem);
    if (refusal.code() == ErrorCode.UNAUTHENTICATED) {
      response.header(HttpHeaders.WWW_AUTHENTICATE, "Bearer");
    }
    if (failure instanceof NotAllowedException e) {
      response.header(HttpHeaders.ALLOW, allowedMethods(e));
    }
    return response.build();
  }

  /** Explains a refused space that the caller has probably written as a plus sign. */
  private RestanteException withLostPlus(RestanteException refusal) {
    if (refusal instanceof ValidationFailedException invalid
        && invalid.rule().endsWith("the character ' '")
        && String.valueOf(request.getQueryString()).contains("+")) {
      return new ValidationFailedException(
          invalid.field(),
          invalid.rule() + ". In the query of a URL, + is a space. For a plus sign, write %2B");
    }
    return refusal;
  }

  /**
   * Returns the response for an error.
   *
   * @param document the problem document. It may have more fields than the problem
   */
  public static Response.ResponseBuilder response(Problem problem, Record document) {
    Response.ResponseBuilder response =
        Response.status(problem.status()).type(Problem.MEDIA_TYPE).entity(Json.write(document));
    if (problem.retryAfterSeconds() != null) {
      response.header(HttpHeaders.RETRY_AFTER, problem.retryAfterSeconds());
    }
    return response;
  }

  /**
   * Returns the error for a failure. If the failure is not an error of Restante, it is logged, and
   * the result is INTERNAL.
   */
  public static RestanteException refusal(Throwable failure, String requestId) {
    return refusal(failure).orElseGet(() -> internal(failure, requestId));
  }

  /** Returns the error for a failure, unless the failure is unexpected. Logs nothing. */
  public static Optional<RestanteException> refusal(Throwable failure) {
    Optional<RestanteException> ours =
        causes(failure)
            .filter(RestanteException.class::isInstance)
            .map(RestanteException.class::cast)
            .findFirst();
    if (ours.isPresent()) {
      return ours;
    }
    if (failure instanceof NotAllowedException e) {
      return Optional.of(
          new RestanteException(
              ErrorCode.NOT_ALLOWED,
              NOT_ALLOWED + " Use one of these methods: " + allowedMethods(e) + "."));
    }
    if (failure instanceof ClientErrorException e) {
      return Optional.of(ofStatus(e.getResponse().getStatus()));
    }
    return causes(failure)
        .filter(RuntimeException.class::isInstance)
        .map(RuntimeException.class::cast)
        .map(TransactionRetry::translate)
        .filter(RestanteException.class::isInstance)
        .map(RestanteException.class::cast)
        .findFirst();
  }

  /** Returns the error for a request that JAX-RS or the server refused with this HTTP status. */
  public static RestanteException ofStatus(int status) {
    return switch (status) {
      case 404 -> new NotFoundException();
      case 405 -> new RestanteException(ErrorCode.NOT_ALLOWED, NOT_ALLOWED);
      case 406 ->
          new RestanteException(
              ErrorCode.NOT_ACCEPTABLE,
              "The header Accept excludes all media types of this path. Send Accept: application/json. A stream needs text/event-stream, the metrics text/plain, and a page of CloudEvents application/cloudevents-batch+json.");
      case 415 ->
          new RestanteException(
              ErrorCode.UNSUPPORTED_MEDIA_TYPE,
              "The media type of the request body is not supported. Send Content-Type: application/json.");
      default ->
          new RestanteException(
              ErrorCode.VALIDATION_FAILED,
              "The request is malformed. Check its URL, parameters and headers.");
    };
  }

  private static String allowedMethods(NotAllowedException refusal) {
    String header = refusal.getResponse().getHeaderString(HttpHeaders.ALLOW);
    return Stream.of(header.split(","))
        .map(String::strip)
        .sorted()
        .collect(Collectors.joining(", "));
  }

  private static RestanteException internal(Throwable failure, String requestId) {
    LOG.errorf(
        "Request %s failed: %s", requestId, causes(failure).map(ProblemMapper::where).toList());
    return new RestanteException(ErrorCode.INTERNAL, INTERNAL_ERROR, Duration.ofSeconds(1));
  }

  private static String where(Throwable failure) {
    StackTraceElement[] trace = failure.getStackTrace();
    return failure.getClass().getName() + (trace.length == 0 ? "" : " at " + trace[0]);
  }

  private static Stream<Throwable> causes(Throwable failure) {
    return Stream.iterate(failure, t -> t != null, Throwable::getCause).limit(20);
  }
}
