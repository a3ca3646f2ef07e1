package io.restante.web.queue;

import io.restante.engine.idempotency.ReplayableRequest;
import io.restante.engine.idempotency.StoredReceive;
import io.restante.engine.idempotency.WriteAnswer;
import io.restante.engine.pipeline.RequestDecision;
import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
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
    CompletionStage<WriteAnswer<List<RequestDecision<MessageState>>>> settle(
        List<RequestDecision<DeliverySettlement>> deliveries,
        Optional<ReplayableRequest<List<RequestDecision<MessageState>>>> replay);
  }

  /** Settles the deliveries of a request. */
  public CompletionStage<Response> settle(
      RequestFacts facts, Settlement settlement, SettleRequest request, Settler settler) {
    WriteAnswer.Renderer<List<RequestDecision<MessageState>>> renderer =
        outcome -> Responses.json(200, SettleView.of(outcome));
    return settler
        .settle(
            request.toDeliveries(settlement),
            idempotency.key(facts, request).map(key -> new ReplayableRequest<>(key, renderer)))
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
    WriteAnswer.Renderer<List<RequestDecision<MessageState>>> renderer =
        outcome -> Responses.json(200, SettleView.of(outcome));
    return settler
        .settle(
            request.toDeliveries(Settlement.ACK),
            Optional.ofNullable(requestId)
                .map(id -> new ReplayableRequest<>(idempotency.key(facts, id, request), renderer)))
        .thenApply(Settlements::items)
        .exceptionally(failure -> refused(tokens, failure, facts.requestId()));
  }

  private static List<SettleView.Item> items(
      WriteAnswer<List<RequestDecision<MessageState>>> answer) {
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
