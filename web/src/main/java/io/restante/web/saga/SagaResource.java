package io.restante.web.saga;

import io.restante.access.Caller;
import io.restante.engine.command.CommandBus;
import io.restante.engine.idempotency.ReplayableRequest;
import io.restante.engine.idempotency.WriteAnswer;
import io.restante.engine.pipeline.RequestDecision;
import io.restante.engine.resource.ResourceLists;
import io.restante.error.NotFoundException;
import io.restante.error.ValidationFailedException;
import io.restante.saga.SagaAddress;
import io.restante.saga.SagaState;
import io.restante.saga.SagaStatus;
import io.restante.saga.Sagas;
import io.restante.scheduling.saga.SagaCommands;
import io.restante.scheduling.saga.SagaList;
import io.restante.scheduling.saga.SagaRequest;
import io.restante.web.call.Call;
import io.restante.web.call.SagaCall;
import io.restante.web.due.StateListParameters;
import io.restante.web.error.OpenApiRefusals;
import io.restante.web.idempotency.Idempotency;
import io.restante.web.idempotency.Responses;
import io.restante.web.request.BodyLimit;
import io.restante.web.request.Preconditions;
import io.restante.web.request.RequestFacts;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.time.Clock;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.extensions.Extension;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** Routes that begin, change, end, show and list sagas. */
@Path("/v1/domains/{domain}/sagas")
@ApplicationScoped
@Produces(MediaType.APPLICATION_JSON)
@Tag(name = "Sagas")
public class SagaResource {
  private static final int LIMIT = 6 << 20;
  private static final String CONFLICTS = "CONFLICT REVISION_CONFLICT OVERLOADED";

  @Inject private Sagas sagas;
  @Inject private SagaCommands commands;
  @Inject private CommandBus bus;
  @Inject private ResourceLists lists;
  @Inject private Idempotency idempotency;
  @Inject private Clock clock;

  @GET
  @Operation(
      operationId = "listSagas",
      summary = "List the sagas that the caller may manage, without their content")
  public SagaView.Page list(
      @BeanParam Call call,
      @BeanParam StateListParameters parameters,
      @Parameter(description = "Only running sagas whose deadline has passed")
          @QueryParam("overdue")
          @DefaultValue("false")
          boolean overdue) {
    return SagaView.Page.of(
        lists.page(
            call.caller(),
            new SagaList(parameters.state(SagaState.class), overdue ? clock.instant() : null),
            parameters.of(call.domain())));
  }

  @GET
  @Path("{saga}")
  @Extension(name = OpenApiRefusals.ALSO, value = "STORAGE_DAMAGED")
  @Operation(operationId = "getSaga", summary = "Show a saga with its data, steps and deadline")
  public SagaView get(@BeanParam SagaCall call) {
    return sagas
        .find(call.caller(), call.address())
        .map(SagaView::of)
        .orElseThrow(NotFoundException::new);
  }

  @PUT
  @Path("{saga}")
  @BodyLimit(LIMIT)
  @Consumes(MediaType.APPLICATION_JSON)
  @Extension(
      name = OpenApiRefusals.ALSO,
      value = CONFLICTS + " ENVELOPE_TOO_LARGE UNSUPPORTED_CAPABILITY")
  @Operation(
      operationId = "putSaga",
      summary = "Begin or change a saga",
      description = "`If-None-Match: *` begins the saga, and `If-Match` changes it.")
  @APIResponse(
      responseCode = "200",
      description = "Changed",
      content = @Content(schema = @Schema(implementation = SagaStatus.class)))
  @APIResponse(
      responseCode = "201",
      description = "Begun",
      content = @Content(schema = @Schema(implementation = SagaStatus.class)))
  public CompletionStage<Response> put(
      @BeanParam SagaCall call, @BeanParam Preconditions preconditions, SagaBody body) {
    Long revision = preconditions.ifRevision();
    if (revision == null) {
      throw new ValidationFailedException(
          "If-Match", "is required. To begin a saga, send If-None-Match: *");
    }
    return run(call.facts(), SagaRequest.change(call.address(), revision, body.toChange()));
  }

  @POST
  @Path("{saga}/complete")
  @BodyLimit(LIMIT)
  @Consumes(MediaType.APPLICATION_JSON)
  @Extension(name = OpenApiRefusals.ALSO, value = CONFLICTS)
  @Operation(
      operationId = "completeSaga",
      summary = "Complete a saga",
      description = "Removes its deadline. Needs `If-Match`.")
  @APIResponse(
      responseCode = "200",
      description = "The saga in its final state",
      content = @Content(schema = @Schema(implementation = SagaStatus.class)))
  public CompletionStage<Response> complete(
      @BeanParam SagaCall call, @BeanParam Preconditions preconditions, SagaBody.SagaEnd body) {
    return run(call.facts(), end(call.address(), preconditions, SagaState.COMPLETED, body));
  }

  @POST
  @Path("{saga}/cancel")
  @BodyLimit(LIMIT)
  @Consumes(MediaType.APPLICATION_JSON)
  @Extension(
      name = OpenApiRefusals.ALSO,
      value =
          CONFLICTS
              + " RESOURCE_EXHAUSTED MAILBOX_FULL DISPATCH_PAUSED RECOVERY_REQUIRED"
              + " STORAGE_DAMAGED")
  @Operation(
      operationId = "cancelSaga",
      summary = "Cancel a saga",
      description = "Sends all undo items, the last step first, or none. Needs `If-Match`.")
  @APIResponse(
      responseCode = "200",
      description = "The saga in its final state",
      content = @Content(schema = @Schema(implementation = SagaStatus.class)))
  public CompletionStage<Response> cancel(
      @BeanParam SagaCall call, @BeanParam Preconditions preconditions, SagaBody.SagaEnd body) {
    return run(call.facts(), end(call.address(), preconditions, SagaState.CANCELLED, body));
  }

  private static SagaRequest end(
      SagaAddress saga, Preconditions preconditions, SagaState end, SagaBody.SagaEnd body) {
    Long revision = preconditions.ifRevision();
    if (revision == null || revision == 0) {
      throw new ValidationFailedException("If-Match", "is required");
    }
    return SagaRequest.end(saga, revision, end, SagaBody.text(body.data()));
  }

  private CompletionStage<Response> run(RequestFacts facts, SagaRequest request) {
    int status = request.ifRevision() == 0 ? 201 : 200;
    WriteAnswer.Renderer<List<RequestDecision<SagaStatus>>> renderer =
        Responses.single(saga -> Responses.json(status, saga), facts);
    Caller caller = facts.caller();
    var replay = idempotency.key(facts, request).map(key -> new ReplayableRequest<>(key, renderer));
    return bus.buildAndRun(() -> commands.of(caller, request, replay))
        .thenApply(answer -> Responses.ofSingle(answer, renderer));
  }
}
