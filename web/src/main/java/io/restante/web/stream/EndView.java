package io.restante.web.stream;

import io.restante.engine.notification.StreamEnd;
import io.restante.web.error.Problem;
import io.restante.web.error.ProblemMapper;

/**
 * The data of the event {@code end}.
 *
 * @param problem null unless a read has failed with a known error
 */
public record EndView(StreamEnd reason, Problem problem) {
  static EndView ofFailedRead(Throwable failure, String requestId) {
    return ProblemMapper.refusal(failure)
        .map(refusal -> Problem.of(refusal, requestId))
        .map(problem -> new EndView(reasonOf(problem), problem))
        .orElseGet(() -> new EndView(StreamEnd.FAILED, null));
  }

  private static StreamEnd reasonOf(Problem problem) {
    return switch (problem.code()) {
      case UNAUTHENTICATED -> StreamEnd.UNAUTHENTICATED;
      case NOT_FOUND, FORBIDDEN -> StreamEnd.REFUSED;
      default -> StreamEnd.FAILED;
    };
  }
}
