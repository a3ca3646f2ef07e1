package io.restante.web.observation;

import io.restante.error.ErrorCode;
import io.restante.web.error.ProblemMapper;
import io.undertow.servlet.handlers.ServletRequestContext;
import io.undertow.util.AttachmentKey;
import io.undertow.util.StatusCodes;

/** What is known about one request. The threads that serve the request use it one after another. */
final class Observation {
  static final AttachmentKey<Observation> KEY = AttachmentKey.create(Observation.class);

  private final long begun = System.nanoTime();
  private volatile RouteMeters route;
  private volatile boolean answeredByRoute;
  private volatile ErrorCode code;

  Observation(RouteMeters unmatched) {
    route = unmatched;
  }

  /** Returns the observation of the request that this thread has begun to serve. */
  static Observation current() {
    return ServletRequestContext.requireCurrent().getExchange().getAttachment(KEY);
  }

  RouteMeters route() {
    return route;
  }

  long elapsedNanos() {
    return System.nanoTime() - begun;
  }

  void matched(RouteMeters meters) {
    route = meters;
  }

  /**
   * @param refusal null if the response is no problem document
   */
  void answered(ErrorCode refusal) {
    code = refusal;
    answeredByRoute = true;
  }

  /**
   * Returns the code of the response, or null. The server itself refuses with one code for each
   * status.
   */
  ErrorCode refusal(int status) {
    if (answeredByRoute || status < StatusCodes.BAD_REQUEST) {
      return code;
    }
    if (status < StatusCodes.INTERNAL_SERVER_ERROR) {
      return ProblemMapper.ofStatus(status).code();
    }
    return status == StatusCodes.SERVICE_UNAVAILABLE ? ErrorCode.UNAVAILABLE : ErrorCode.INTERNAL;
  }
}
