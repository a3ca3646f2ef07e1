package io.restante.web.mailbox;

import io.restante.access.ratelimit.RateLimit;
import io.restante.access.ratelimit.RequestRateLimiter;
import io.restante.engine.idempotency.ReplayableRequest;
import io.restante.engine.idempotency.StoredAnswer;
import io.restante.engine.idempotency.WriteAnswer;
import io.restante.engine.pipeline.RequestDecision;
import io.restante.mailbox.Submission;
import io.restante.mailbox.SubmitReceipt;
import io.restante.mailbox.service.EnvelopeService;
import io.restante.web.call.Call;
import io.restante.web.idempotency.Idempotency;
import io.restante.web.idempotency.Responses;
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
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** The route that submits envelopes to several mailboxes. */
@Path("/v1/domains/{domain}/envelopes")
@ApplicationScoped
@Produces(MediaType.APPLICATION_JSON)
@Consumes(MediaType.APPLICATION_JSON)
@Tag(name = "Envelopes")
public class SubmitBatchResource {
  /** Enough for 100 bodies of 256 KiB, the default limit, in base64. */
  private static final int BATCH_LIMIT = 40 << 20;

  @Inject private EnvelopeService envelopes;
  @Inject private Idempotency idempotency;
  @Inject private RequestRateLimiter limits;

  @POST
  @BodyLimit(value = BATCH_LIMIT, large = BodyLimit.Large.IN_A_BATCH)
  @Limited(RateLimit.SUBMIT)
  @Operation(
      operationId = "submitEnvelopes",
      summary = "Submit up to 100 envelopes",
      description =
          "Each item names its mailbox, and is accepted or refused by itself. The response has the"
              + " result for each item in the order of the request, with the status of a single"
              + " submit. Each item counts for the rate limit.")
  @APIResponse(
      responseCode = "200",
      description = "The result for each envelope",
      content = @Content(schema = @Schema(implementation = SubmitView.Batch.class)))
  public CompletionStage<Response> submitBatch(@BeanParam Call call, SubmitBatchRequest request) {
    List<RequestDecision<Submission>> submissions = request.toSubmissions(call.domain());
    limits.takeMore(RateLimit.SUBMIT, call.caller().principalId(), submissions.size() - 1);
    WriteAnswer.Renderer<List<RequestDecision<SubmitReceipt>>> renderer =
        outcome -> batch(outcome, request, call.facts());
    return envelopes
        .submit(
            call.caller(),
            submissions,
            request.order(),
            idempotency
                .key(call.facts(), request)
                .map(key -> new ReplayableRequest<>(key, renderer)))
        .thenApply(answer -> Responses.of(answer, renderer::render));
  }

  private static StoredAnswer batch(
      List<RequestDecision<SubmitReceipt>> outcome,
      SubmitBatchRequest request,
      RequestFacts facts) {
    return Responses.json(
        200,
        new SubmitView.Batch(
            IntStream.range(0, outcome.size())
                .mapToObj(
                    i ->
                        SubmitView.Item.of(outcome.get(i), request.messageId(i), facts.requestId()))
                .toList()));
  }
}
