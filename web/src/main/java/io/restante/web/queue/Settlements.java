package io.restante.web.queue;

import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import io.restante.idempotency.Answer;
import io.restante.idempotency.Replay;
import io.restante.idempotency.StoredReceive;
import io.restante.pipeline.Decision;
import io.restante.queue.DeliverySettlement;
import io.restante.queue.MessageState;
import io.restante.queue.Settlement;
import io.restante.web.error.ProblemMapper;
import io.restante.web.idempotency.Idempotency;
import io.restante.web.idempotency.Responses;
import io.restante.web.json.Json;
import io.restante.web.request.RequestFacts;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.core.Response;
import java.io.ByteArrayInputStream;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** The settlements of deliveries, for queues and for consumer groups. */
@ApplicationScoped
public class Settlements {
  @Inject private Idempotency idempotency;

  /** Settles deliveries of one queue or group. */
  public interface Settler {
    CompletionStage<Answer<List<Decision<MessageState>>>> settle(
        List<Decision<DeliverySettlement>> deliveries,
        Optional<Replay<List<Decision<MessageState>>>> replay);
  }

  /** Settles the deliveries of a request. */
  public CompletionStage<Response> settle(
      RequestFacts facts, Settlement settlement, SettleRequest request, Settler settler) {
    Answer.Renderer<List<Decision<MessageState>>> renderer =
        outcome -> Responses.json(200, SettleView.of(outcome));
    return settler
        .settle(
            request.toDeliveries(settlement),
            idempotency.key(facts, request).map(key -> new Replay<>(key, renderer)))
        .thenApply(answer -> Responses.of(answer, renderer::render));
  }

  /**
   * Acknowledges deliveries together with the next receive. If it fails, each delivery has the
   * error as its result, so that the consumer still gets the messages of its receive.
   *
   * @param requestId if a retry has the same id, it gets the same results. Can be null
   */
  public CompletionStage<List<SettleView.Item>> acknowledge(
      RequestFacts facts, List<String> tokens, String requestId, Settler settler) {
    SettleRequest request = SettleRequest.ofTokens(tokens);
    Answer.Renderer<List<Decision<MessageState>>> renderer =
        outcome -> Responses.json(200, SettleView.of(outcome));
    return settler
        .settle(
            request.toDeliveries(Settlement.ACK),
            Optional.ofNullable(requestId)
                .map(id -> new Replay<>(idempotency.key(facts, id, request), renderer)))
        .thenApply(Settlements::items)
        .exceptionally(failure -> refused(tokens, failure, facts.requestId()));
  }

  private static List<SettleView.Item> items(Answer<List<Decision<MessageState>>> answer) {
    return answer.replayed()
        ? ((SettleView)
                Json.read(new ByteArrayInputStream(answer.stored().body()), SettleView.class))
            .items()
        : SettleView.of(answer.outcome()).items();
  }

  private static List<SettleView.Item> refused(
      List<String> tokens, Throwable failure, String requestId) {
    RestanteException refusal = ProblemMapper.refusal(failure, requestId);
    if (refusal.code() == ErrorCode.IDEMPOTENCY_KEY_REUSED) {
      throw StoredReceive.requestIdReused();
    }
    return tokens.stream().map(token -> SettleView.Item.refused(refusal)).toList();
  }
}
