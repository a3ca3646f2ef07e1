package io.restante.web.mailbox;

import io.restante.access.ratelimit.RateLimit;
import io.restante.engine.command.ItemOrder;
import io.restante.engine.idempotency.ReplayableRequest;
import io.restante.engine.idempotency.WriteAnswer;
import io.restante.engine.pipeline.RequestDecision;
import io.restante.mailbox.Submission;
import io.restante.mailbox.SubmitReceipt;
import io.restante.mailbox.service.EnvelopeService;
import io.restante.web.call.MailboxCall;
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

/** The route that submits an envelope. It responds after the commit. */
@Path("/v1/domains/{domain}/mailboxes/{mailbox}/envelopes")
@ApplicationScoped
@Produces(MediaType.APPLICATION_JSON)
@Consumes(MediaType.APPLICATION_JSON)
@Tag(name = "Envelopes")
public class SubmitResource {
  /** Enough for a body of 4 MiB in base64. */
  private static final int SINGLE_LIMIT = 6 << 20;

  @Inject private EnvelopeService envelopes;
  @Inject private Idempotency idempotency;

  @POST
  @BodyLimit(SINGLE_LIMIT)
  @Limited(RateLimit.SUBMIT)
  @Extension(
      name = OpenApiRefusals.ALSO,
      value = "ENVELOPE_TOO_LARGE MESSAGE_ID_CONFLICT MAILBOX_FULL UNSUPPORTED_CAPABILITY")
  @Operation(
      operationId = "submitEnvelope",
      summary = "Submit an envelope",
      description =
          "The sender and `messageId` identify the envelope. If the same envelope was stored"
              + " before, the status is 200 instead of 201. Safe to repeat.")
  @APIResponse(
      responseCode = "201",
      description = "Stored",
      content = @Content(schema = @Schema(implementation = SubmitView.class)))
  @APIResponse(
      responseCode = "200",
      description = "Stored by an earlier request",
      content = @Content(schema = @Schema(implementation = SubmitView.class)))
  public CompletionStage<Response> submit(@BeanParam MailboxCall call, SubmitRequest request) {
    SubmitRequest.requireNoMailbox(request);
    Submission submission = request.toSubmission(call.address());
    WriteAnswer.Renderer<List<RequestDecision<SubmitReceipt>>> renderer =
        Responses.single(
            receipt -> Responses.json(SubmitView.status(receipt), SubmitView.of(receipt)),
            call.facts());
    return envelopes
        .submit(
            call.caller(),
            List.of(RequestDecision.of(submission)),
            ItemOrder.NONE,
            idempotency
                .key(call.facts(), request)
                .map(key -> new ReplayableRequest<>(key, renderer)))
        .thenApply(answer -> Responses.ofSingle(answer, renderer));
  }
}
