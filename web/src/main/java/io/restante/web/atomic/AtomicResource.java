package io.restante.web.atomic;

import io.restante.access.ratelimit.RateLimit;
import io.restante.access.ratelimit.RequestRateLimiter;
import io.restante.engine.idempotency.ReplayableRequest;
import io.restante.engine.idempotency.WriteAnswer;
import io.restante.error.ValidationFailedException;
import io.restante.transaction.atomic.AtomicMembers;
import io.restante.transaction.atomic.AtomicResult;
import io.restante.transaction.atomic.AtomicService;
import io.restante.web.call.Call;
import io.restante.web.error.OpenApiRefusals;
import io.restante.web.error.ProblemMapper;
import io.restante.web.idempotency.Idempotency;
import io.restante.web.idempotency.Responses;
import io.restante.web.request.BodyLimit;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.concurrent.CompletionStage;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.extensions.Extension;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** The route for atomic commands. */
@Path("/v1/domains/{domain}/commands")
@ApplicationScoped
@Produces(MediaType.APPLICATION_JSON)
@Consumes(MediaType.APPLICATION_JSON)
@Tag(name = "Atomic commands")
public class AtomicResource {
  private static final int LIMIT = 32 << 20;

  @Inject private AtomicService commands;
  @Inject private Idempotency idempotency;
  @Inject private RequestRateLimiter limits;

  @POST
  @BodyLimit(value = LIMIT, large = BodyLimit.Large.IN_A_BATCH)
  @Extension(
      name = OpenApiRefusals.ALSO,
      value =
          "CONFLICT MESSAGE_ID_CONFLICT STALE_LEASE LEASE_EXPIRED RESOURCE_EXHAUSTED MAILBOX_FULL"
              + " REVISION_CONFLICT TOKEN_INVALID DISPATCH_PAUSED STORAGE_DAMAGED UNSUPPORTED_CAPABILITY")
  @Operation(
      operationId = "runCommand",
      summary = "Acknowledge, store and send, all or nothing",
      description =
          "Up to 100 members: deliveries to acknowledge, changes of messages, purges, records, sagas, events, messages and envelopes."
              + " They have the fields and rules of their own routes. If one is refused, nothing is"
              + " changed, and `members` names it. An `inbox` recognizes input that was handled.")
  @APIResponse(
      responseCode = "200",
      description = "All members were committed",
      content = @Content(schema = @Schema(implementation = AtomicView.class)))
  public CompletionStage<Response> run(@BeanParam Call call, AtomicRequest request) {
    if (request.keepRefusals() && call.facts().idempotencyKey().isEmpty()) {
      throw new ValidationFailedException("keepRefusals", "needs an Idempotency-Key");
    }
    AtomicMembers members = request.toMembers(call.domain());
    String principal = call.caller().principalId();
    if (request.submits() > 0) {
      limits.require(RateLimit.SUBMIT, principal);
      limits.takeMore(RateLimit.SUBMIT, principal, request.submits());
    }
    WriteAnswer.Renderer<AtomicResult> renderer =
        result -> AtomicView.render(result, call.facts().requestId());
    return commands
        .run(
            call.caller(),
            members,
            idempotency
                .key(call.facts(), request)
                .map(key -> new ReplayableRequest<>(key, renderer)))
        .thenApply(answer -> respond(answer, renderer, call.facts().requestId()));
  }

  private static Response respond(
      WriteAnswer<AtomicResult> answer,
      WriteAnswer.Renderer<AtomicResult> renderer,
      String requestId) {
    if (answer.outcome() instanceof AtomicResult.Refused result) {
      AtomicView.Refused refused = AtomicView.Refused.of(result, requestId);
      return ProblemMapper.response(refused.problem(), refused).build();
    }
    return Responses.of(answer, renderer::render);
  }
}
