package io.restante.web.idempotency;

import io.restante.engine.idempotency.StoredAnswer;
import io.restante.engine.idempotency.WriteAnswer;
import io.restante.engine.pipeline.RequestDecision;
import io.restante.error.RestanteException;
import io.restante.web.error.Problem;
import io.restante.web.json.Json;
import io.restante.web.request.RequestFacts;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.function.Function;

/** The conversion of results to stored answers, and of stored answers to HTTP responses. */
public final class Responses {
  public static final StoredAnswer NO_CONTENT = new StoredAnswer(204, null);
  public static final StoredAnswer ACCEPTED = new StoredAnswer(202, null);

  private static final int FIRST_PROBLEM = 400;

  private Responses() {}

  public static StoredAnswer json(int status, Record body) {
    return new StoredAnswer(status, Json.write(body));
  }

  public static StoredAnswer problem(RestanteException refusal, String requestId) {
    return json(refusal.code().status(), Problem.of(refusal, requestId));
  }

  public static Response of(WriteAnswer<StoredAnswer> answer) {
    return of(answer, Function.identity());
  }

  /**
   * Returns the response for an answer. If the answer was not stored for an idempotency key, the
   * renderer converts its outcome now.
   */
  public static <T> Response of(WriteAnswer<T> answer, Function<T, StoredAnswer> renderer) {
    StoredAnswer stored =
        answer.stored() == null ? renderer.apply(answer.outcome()) : answer.stored();
    Response.ResponseBuilder response = builder(stored);
    if (answer.replayed()) {
      response.header("Idempotency-Replayed", "true");
    }
    return response.build();
  }

  /** Returns how the answer to a request with one item is rendered. */
  public static <T> WriteAnswer.Renderer<List<RequestDecision<T>>> single(
      Function<T, StoredAnswer> view, RequestFacts request) {
    return outcome ->
        outcome.get(0).refusal() == null
            ? view.apply(outcome.get(0).result())
            : problem(outcome.get(0).refusal(), request.requestId());
  }

  /**
   * Returns the response to a request with one item. Throws a new refusal, because {@code
   * ProblemMapper} adds the headers of errors. The answer to a retry is already complete.
   */
  public static <T> Response ofSingle(
      WriteAnswer<List<RequestDecision<T>>> answer,
      WriteAnswer.Renderer<List<RequestDecision<T>>> renderer) {
    if (!answer.replayed() && answer.outcome().get(0).refusal() != null) {
      throw answer.outcome().get(0).refusal();
    }
    return of(answer, renderer::render);
  }

  private static Response.ResponseBuilder builder(StoredAnswer answer) {
    Response.ResponseBuilder response = Response.status(answer.status());
    if (answer.body() != null) {
      response
          .type(answer.status() < FIRST_PROBLEM ? MediaType.APPLICATION_JSON : Problem.MEDIA_TYPE)
          .entity(answer.body());
    }
    return response;
  }
}
