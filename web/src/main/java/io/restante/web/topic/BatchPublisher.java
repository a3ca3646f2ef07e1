package io.restante.web.topic;

import io.restante.access.ratelimit.RateLimit;
import io.restante.access.ratelimit.RequestRateLimiter;
import io.restante.engine.command.ItemOrder;
import io.restante.engine.idempotency.ReplayableRequest;
import io.restante.engine.idempotency.StoredAnswer;
import io.restante.engine.idempotency.WriteAnswer;
import io.restante.engine.pipeline.RequestDecision;
import io.restante.topic.OutgoingEvent;
import io.restante.topic.PublishReceipt;
import io.restante.topic.service.TopicService;
import io.restante.web.idempotency.Idempotency;
import io.restante.web.idempotency.Responses;
import io.restante.web.request.RequestFacts;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/** Publishes the events of a batch, in any form, and responds with the result of each. */
@ApplicationScoped
class BatchPublisher {
  /** Enough for 100 bodies of 256 KiB, the default limit. */
  static final int BODY_LIMIT = 40 << 20;

  @Inject private TopicService topics;
  @Inject private Idempotency idempotency;
  @Inject private RequestRateLimiter limits;

  /**
   * Publishes events.
   *
   * @param request the body, which a retry with the same Idempotency-Key must repeat
   * @param eventId returns the event id of an item, or null if it is unknown
   */
  CompletionStage<Response> publish(
      RequestFacts facts,
      Record request,
      List<RequestDecision<OutgoingEvent>> events,
      IntFunction<String> eventId) {
    limits.takeMore(RateLimit.SUBMIT, facts.caller().principalId(), events.size() - 1);
    WriteAnswer.Renderer<List<RequestDecision<PublishReceipt>>> renderer =
        outcome -> batch(outcome, eventId, facts);
    ItemOrder order =
        request instanceof PublishRequest.Batch batch ? batch.order() : ItemOrder.NONE;
    return topics
        .publish(
            facts.caller(),
            events,
            order,
            idempotency.key(facts, request).map(key -> new ReplayableRequest<>(key, renderer)))
        .thenApply(answer -> Responses.of(answer, renderer::render));
  }

  private static StoredAnswer batch(
      List<RequestDecision<PublishReceipt>> outcome,
      IntFunction<String> eventId,
      RequestFacts facts) {
    return Responses.json(
        200,
        new PublishView.Batch(
            IntStream.range(0, outcome.size())
                .mapToObj(
                    i -> PublishView.Item.of(outcome.get(i), eventId.apply(i), facts.requestId()))
                .toList()));
  }
}
