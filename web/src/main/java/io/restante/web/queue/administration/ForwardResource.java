package io.restante.web.queue.administration;

import io.restante.access.Capability;
import io.restante.access.service.AuthorizationCheck;
import io.restante.delivery.transfer.ForwardAdministration;
import io.restante.delivery.transfer.ForwardState;
import io.restante.delivery.transfer.ForwardTarget;
import io.restante.engine.resource.UpsertResult;
import io.restante.platform.precondition.Precondition;
import io.restante.queue.QueueAddress;
import io.restante.web.call.QueueCall;
import io.restante.web.idempotency.Responses;
import io.restante.web.idempotency.Writes;
import io.restante.web.request.Preconditions;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** Routes that set, show and delete the forward of a queue. */
@Path("/v1/domains/{domain}/queues/{queue}/forward")
@ApplicationScoped
@Produces(MediaType.APPLICATION_JSON)
@Tag(name = "Queues")
public class ForwardResource {
  @Inject private ForwardAdministration forwards;
  @Inject private Writes writes;

  @PUT
  @Consumes(MediaType.APPLICATION_JSON)
  @Operation(
      operationId = "putForward",
      summary = "Forward the messages of a queue to another queue",
      description =
          "Replaces the whole forward, and ends its back-off. The forward runs as the caller.")
  @APIResponse(
      responseCode = "200",
      description = "Replaced",
      content = @Content(schema = @Schema(implementation = ForwardState.class)))
  @APIResponse(
      responseCode = "201",
      description = "Created",
      content = @Content(schema = @Schema(implementation = ForwardState.class)))
  public Response put(
      @BeanParam QueueCall call, @BeanParam Preconditions preconditions, ForwardTarget target) {
    Precondition precondition = preconditions.onSettings();
    QueueAddress source = call.address();
    return writes.run(
        call.facts().with(precondition),
        target,
        operator(source),
        () -> {
          UpsertResult<ForwardState> change =
              forwards.put(call.caller(), source, target, precondition);
          return Responses.json(change.created() ? 201 : 200, change.state());
        });
  }

  @GET
  @Operation(operationId = "getForward", summary = "Show the forward of a queue")
  public ForwardState get(@BeanParam QueueCall call) {
    return forwards.get(call.caller(), call.address());
  }

  @DELETE
  @Operation(
      operationId = "deleteForward",
      summary = "Delete the forward of a queue",
      description = "The messages stay in the queue.")
  @Produces(MediaType.WILDCARD)
  @APIResponse(responseCode = "204", description = "Deleted")
  public Response delete(@BeanParam QueueCall call, @BeanParam Preconditions preconditions) {
    Precondition precondition = preconditions.onSettings();
    QueueAddress source = call.address();
    return writes.run(
        call.facts().with(precondition),
        operator(source),
        () -> forwards.delete(call.caller(), source, precondition));
  }

  private static AuthorizationCheck operator(QueueAddress queue) {
    return AuthorizationCheck.on(queue, Capability.TRANSFER_OPERATE);
  }
}
