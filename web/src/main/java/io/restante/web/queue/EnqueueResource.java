package io.restante.web.queue;

import io.restante.access.ratelimit.RateLimit;
import io.restante.engine.command.ItemOrder;
import io.restante.engine.idempotency.ReplayableRequest;
import io.restante.engine.idempotency.WriteAnswer;
import io.restante.engine.pipeline.RequestDecision;
import io.restante.queue.EnqueueReceipt;
import io.restante.queue.OutgoingMessage;
import io.restante.queue.service.QueueService;
import io.restante.web.call.QueueCall;
import io.restante.web.connection.SlowClients;
import io.restante.web.error.OpenApiRefusals;
import io.restante.web.idempotency.Idempotency;
import io.restante.web.idempotency.Responses;
import io.restante.web.request.BodyLimit;
import io.restante.web.request.Limited;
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
import java.util.concurrent.CompletionStage;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.extensions.Extension;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** The route that sends a message. It responds after the commit. */
@Path("/v1/domains/{domain}/queues/{queue}/messages")
@ApplicationScoped
@Produces(MediaType.APPLICATION_JSON)
@Consumes(MediaType.APPLICATION_JSON)
@Tag(name = "Messages")
public class EnqueueResource {
  /** Enough for a body of 1 MiB, even if many of its characters are escaped. */
  private static final int SINGLE_LIMIT = SlowClients.USUAL_SEND;

  @Inject private QueueService queues;
  @Inject private Idempotency idempotency;

  @POST
  @BodyLimit(value = SINGLE_LIMIT, large = BodyLimit.Large.IF_THE_PATH_ALLOWS)
  @Limited(RateLimit.SUBMIT)
  @Extension(name = OpenApiRefusals.ALSO, value = "CONFLICT RESOURCE_EXHAUSTED")
  @Operation(
      operationId = "sendMessage",
      summary = "Send a message",
      description =
          "If the queue already has the same message, the status is 200 instead of 201. Safe to"
              + " repeat.")
  @APIResponse(
      responseCode = "201",
      description = "Stored",
      content = @Content(schema = @Schema(implementation = EnqueueView.class)))
  @APIResponse(
      responseCode = "200",
      description = "Stored by an earlier request",
      content = @Content(schema = @Schema(implementation = EnqueueView.class)))
  public CompletionStage<Response> enqueue(@BeanParam QueueCall call, EnqueueRequest request) {
    EnqueueRequest.requireNoQueue(request);
    OutgoingMessage message = request.toMessage(call.address());
    WriteAnswer.Renderer<List<RequestDecision<EnqueueReceipt>>> renderer =
        Responses.single(
            receipt -> Responses.json(EnqueueView.status(receipt), EnqueueView.of(receipt)),
            call.facts());
    return queues
        .enqueue(
            call.caller(),
            List.of(RequestDecision.of(message)),
            ItemOrder.NONE,
            idempotency
                .key(call.facts(), request)
                .map(key -> new ReplayableRequest<>(key, renderer)))
        .thenApply(answer -> Responses.ofSingle(answer, renderer));
  }
}
