package io.restante.web.mailbox;

import io.restante.engine.idempotency.ReplayableRequest;
import io.restante.engine.idempotency.WriteAnswer;
import io.restante.mailbox.AcknowledgeResult;
import io.restante.mailbox.DiscardReceipt;
import io.restante.mailbox.EnvelopeIdentity;
import io.restante.mailbox.PendingEnvelope;
import io.restante.mailbox.PullQuery;
import io.restante.mailbox.service.EnvelopeService;
import io.restante.web.call.MailboxCall;
import io.restante.web.error.OpenApiRefusals;
import io.restante.web.idempotency.Idempotency;
import io.restante.web.idempotency.Responses;
import io.restante.web.request.Authentication;
import io.restante.web.request.QueryNumbers;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.extensions.Extension;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/**
 * Routes that finalize envelopes. The first decision on an envelope stands, and later requests get
 * it as their result.
 */
@Path("/v1/domains/{domain}/mailboxes/{mailbox}")
@ApplicationScoped
@Produces(MediaType.APPLICATION_JSON)
@Tag(name = "Envelopes")
public class FinalizeResource {
  @Inject private EnvelopeService envelopes;
  @Inject private Idempotency idempotency;
  @Inject private Authentication authentication;

  @POST
  @Path("acknowledgements")
  @Consumes(MediaType.APPLICATION_JSON)
  @Operation(
      operationId = "acknowledgeEnvelopes",
      summary = "Acknowledge up to 100 envelopes",
      description =
          "Each envelope has its own result. If one does not exist, the others are still"
              + " acknowledged. Safe to repeat.")
  @APIResponse(
      responseCode = "200",
      description = "The result for each envelope, in the order of the request",
      content = @Content(schema = @Schema(implementation = FinalizeView.Acknowledged.class)))
  public CompletionStage<Response> acknowledge(
      @BeanParam MailboxCall call, FinalizeView.AcknowledgeRequest request) {
    return commit(call, request, false);
  }

  @POST
  @Path("silent-acknowledgements")
  @Consumes(MediaType.APPLICATION_JSON)
  @Operation(
      operationId = "acknowledgeEnvelopesSilently",
      summary = "Acknowledge up to 100 envelopes, without acknowledgement envelopes",
      description =
          "For older copies of a message whose newest copy stays pending. The sender gets no"
              + " acknowledgement envelope for them, also if it repeats the submit. Safe to repeat.")
  @APIResponse(
      responseCode = "200",
      description = "The result for each envelope, in the order of the request",
      content = @Content(schema = @Schema(implementation = FinalizeView.Acknowledged.class)))
  public CompletionStage<Response> acknowledgeSilently(
      @BeanParam MailboxCall call, FinalizeView.AcknowledgeRequest request) {
    return commit(call, request, true);
  }

  private CompletionStage<Response> commit(
      MailboxCall call, FinalizeView.AcknowledgeRequest request, boolean isSilent) {
    List<EnvelopeIdentity> identities = request.toIdentities();
    WriteAnswer.Renderer<List<AcknowledgeResult>> renderer =
        results -> Responses.json(200, FinalizeView.Acknowledged.of(identities, results));
    return envelopes
        .acknowledge(
            call.caller(),
            call.address(),
            identities,
            isSilent,
            idempotency
                .key(call.facts(), request)
                .map(key -> new ReplayableRequest<>(key, renderer)))
        .thenApply(answer -> Responses.of(answer, renderer::render));
  }

  @POST
  @Path("discards")
  @Consumes(MediaType.APPLICATION_JSON)
  @Extension(name = OpenApiRefusals.ALSO, value = "STORAGE_DAMAGED")
  @Operation(
      operationId = "discardEnvelope",
      summary = "Discard an envelope that will never be processed",
      description =
          "This cannot be undone. The sender learns neither the discard nor its reason. Safe to"
              + " repeat.")
  @APIResponse(
      responseCode = "200",
      description = "The result",
      content = @Content(schema = @Schema(implementation = FinalizeView.Discarded.class)))
  public CompletionStage<Response> discard(
      @BeanParam MailboxCall call, FinalizeView.DiscardRequest request) {
    WriteAnswer.Renderer<DiscardReceipt> renderer =
        receipt -> Responses.json(200, FinalizeView.Discarded.of(receipt));
    return envelopes
        .discard(
            call.caller(),
            call.address(),
            request.toIdentity(),
            request.reason(),
            idempotency
                .key(call.facts(), request)
                .map(key -> new ReplayableRequest<>(key, renderer)))
        .thenApply(answer -> Responses.of(answer, renderer::render));
  }

  @POST
  @Path("drain")
  @Extension(name = OpenApiRefusals.ALSO, value = "STORAGE_DAMAGED")
  @Operation(
      operationId = "drainMailbox",
      summary = "Receive and acknowledge the oldest envelopes at once",
      description =
          "Each envelope is in one response only. If the response is lost, so are its envelopes."
              + " To avoid this, send an `Idempotency-Key`, and repeat the request with the same"
              + " key.")
  @APIResponse(
      responseCode = "200",
      description = "The envelopes, which are acknowledged now",
      content = @Content(schema = @Schema(implementation = EnvelopeView.Drained.class)))
  public CompletionStage<Response> drain(
      @BeanParam MailboxCall call,
      @Parameter(description = "1 to 100. Default: 50") @QueryParam("limit") String limit) {
    int max =
        (int) QueryNumbers.parse("limit", limit, PullQuery.DEFAULT_LIMIT, 1, PullQuery.MAX_LIMIT);
    WriteAnswer.Renderer<List<PendingEnvelope>> renderer =
        taken -> Responses.json(200, EnvelopeView.Drained.of(taken));
    return envelopes
        .drain(
            call.caller(),
            call.address(),
            max,
            idempotency
                .key(call.facts(), new Drain(max))
                .map(key -> new ReplayableRequest<>(key, renderer)),
            authentication.tokenCheck(call.http()))
        .thenApply(answer -> Responses.of(answer, renderer::render));
  }

  private record Drain(int limit) {}
}
