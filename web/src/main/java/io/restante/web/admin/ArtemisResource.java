package io.restante.web.admin;

import io.restante.access.ratelimit.RateLimit;
import io.restante.access.service.AuthorizationCheck;
import io.restante.artemis.MoveRequest;
import io.restante.artemis.MoveResult;
import io.restante.artemis.MoveService;
import io.restante.node.ThisNode;
import io.restante.web.error.OpenApiRefusals;
import io.restante.web.idempotency.Responses;
import io.restante.web.idempotency.Writes;
import io.restante.web.request.Limited;
import io.restante.web.request.RequestFacts;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.extensions.Extension;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** The routes that move waiting messages from the Artemis of the node that gets the request. */
@Path("/v1/admin/artemis")
@ApplicationScoped
@Limited(RateLimit.ADMINISTRATION)
@Produces(MediaType.APPLICATION_JSON)
@Tag(name = "Administration")
public class ArtemisResource {
  @Inject private MoveService moves;
  @Inject private ThisNode node;
  @Inject private Writes writes;

  /** The queues and subscriptions of applications, by broker and name. */
  public record ArtemisQueues(String node, List<MoveService.ArtemisQueue> items) {}

  @GET
  @Path("queues")
  @Operation(
      operationId = "listArtemisQueues",
      summary = "List the queues and subscriptions in the Artemis of this node",
      description = "Each node has its own. Ask each at its own address.")
  public ArtemisQueues list(@Context HttpServletRequest http) {
    return new ArtemisQueues(node.name(), moves.queues(RequestFacts.of(http).caller()));
  }

  @POST
  @Path("moves")
  @Consumes(MediaType.APPLICATION_JSON)
  @Extension(
      name = OpenApiRefusals.ALSO,
      value = "NOT_FOUND CONFLICT CURSOR_INVALID CURSOR_EXPIRED OVERLOADED RECOVERY_REQUIRED")
  @Operation(
      operationId = "moveFromArtemis",
      summary = "Move the next messages of a queue of Artemis to a queue of Restante",
      description = "Continue while the response has a `cursor`. Safe to repeat.")
  @APIResponse(
      responseCode = "200",
      description = "The result of this request",
      content = @Content(schema = @Schema(implementation = MoveResult.class)))
  public Response move(MoveRequest request, @Context HttpServletRequest http) {
    RequestFacts facts = RequestFacts.of(http);
    return writes.runInBatches(
        facts,
        request,
        AuthorizationCheck.administrator(MoveService.ACTION),
        () -> moves.move(facts.caller(), request),
        result -> Responses.json(200, result));
  }
}
