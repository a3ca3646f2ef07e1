package io.restante.web.queue;

import io.restante.access.Protection;
import io.restante.access.ratelimit.RateLimit;
import io.restante.access.ratelimit.RequestRateLimiter;
import io.restante.engine.idempotency.ReplayableRequest;
import io.restante.engine.idempotency.StoredAnswer;
import io.restante.engine.idempotency.WriteAnswer;
import io.restante.engine.pipeline.RequestDecision;
import io.restante.queue.EnqueueReceipt;
import io.restante.queue.OutgoingMessage;
import io.restante.queue.service.QueueCommands;
import io.restante.queue.service.QueueService;
import io.restante.web.call.Call;
import io.restante.web.error.OpenApiRefusals;
import io.restante.web.idempotency.Idempotency;
import io.restante.web.idempotency.Responses;
import io.restante.web.json.ProtectedParts;
import io.restante.web.request.BodyLimit;
import io.restante.web.request.Limited;
import io.restante.web.request.RequestFacts;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.extensions.Extension;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** The route that sends messages to several queues. */
@Path("/v1/domains/{domain}/messages")
@ApplicationScoped
@Produces(MediaType.APPLICATION_JSON)
@Consumes(MediaType.APPLICATION_JSON)
@Tag(name = "Messages")
public class EnqueueBatchResource {
  /** Enough for 100 bodies of 256 KiB, the default limit. */
  private static final int BATCH_LIMIT = 40 << 20;

  @Inject private QueueService queues;
  @Inject private QueueCommands commands;
  @Inject private Idempotency idempotency;
  @Inject private RequestRateLimiter limits;

  @POST
  @BodyLimit(value = BATCH_LIMIT, large = BodyLimit.Large.IN_A_BATCH)
  @Limited(RateLimit.SUBMIT)
  @Extension(name = OpenApiRefusals.ALSO, value = "CONFLICT")
  @Operation(
      operationId = "sendMessages",
      summary = "Send up to 100 messages",
      description =
          "Each item names its queue, and is stored or refused by itself. The response has the"
              + " result for each item in the order of the request, with the status of a single"
              + " send. Each item counts for the rate limit.")
  @APIResponse(
      responseCode = "200",
      description = "The result for each message",
      content = @Content(schema = @Schema(implementation = EnqueueView.Batch.class)))
  public CompletionStage<Response> enqueueBatch(@BeanParam Call call, EnqueueBatchRequest request) {
    List<RequestDecision<OutgoingMessage>> messages = request.toMessages(call.domain());
    limits.takeMore(RateLimit.SUBMIT, call.caller().principalId(), messages.size() - 1);
    Protection ofSource = ProtectedParts.wanted(request.sourceProtection());
    if (ofSource != null) {
      // The whole request fails, because a forward parks an item that is refused for good.
      messages.stream()
          .map(RequestDecision::result)
          .filter(Objects::nonNull)
          .map(OutgoingMessage::queue)
          .distinct()
          .forEach(queue -> commands.requireProtects(call.caller(), queue, ofSource));
    }
    WriteAnswer.Renderer<List<RequestDecision<EnqueueReceipt>>> renderer =
        outcome -> batch(outcome, request, call.facts());
    return queues
        .enqueue(
            call.caller(),
            messages,
            request.order(),
            idempotency
                .key(call.facts(), request)
                .map(key -> new ReplayableRequest<>(key, renderer)))
        .thenApply(answer -> Responses.of(answer, renderer::render));
  }

  private static StoredAnswer batch(
      List<RequestDecision<EnqueueReceipt>> outcome,
      EnqueueBatchRequest request,
      RequestFacts facts) {
    return Responses.json(
        200,
        new EnqueueView.Batch(
            IntStream.range(0, outcome.size())
                .mapToObj(
                    i ->
                        EnqueueView.Item.of(
                            outcome.get(i), request.messageId(i), facts.requestId()))
                .toList()));
  }
}
