package io.restante.web.push;

import io.restante.delivery.push.PushAdministration;
import io.restante.delivery.push.PushRequest;
import io.restante.delivery.push.PushState;
import io.restante.web.call.GroupCall;
import io.restante.web.error.OpenApiRefusals;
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
import org.eclipse.microprofile.openapi.annotations.extensions.Extension;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** Routes that set, show and delete the push of a group. */
@Path("/v1/domains/{domain}/topics/{topic}/groups/{group}/push")
@ApplicationScoped
@Produces(MediaType.APPLICATION_JSON)
@Tag(name = "Push")
public class GroupPushResource {
  @Inject private PushAdministration pushes;
  @Inject private PushWrites writes;

  @PUT
  @Consumes(MediaType.APPLICATION_JSON)
  @Extension(name = OpenApiRefusals.ALSO, value = "WEBHOOK_REFUSED")
  @Operation(
      operationId = "putGroupPush",
      summary = "Push the events of a group to an HTTP endpoint",
      description = PushWrites.REPLACES)
  @APIResponse(
      responseCode = "200",
      description = "Replaced",
      content = @Content(schema = @Schema(implementation = PushState.class)))
  @APIResponse(
      responseCode = "201",
      description = "Created",
      content = @Content(schema = @Schema(implementation = PushState.class)))
  public Response put(
      @BeanParam GroupCall call, @BeanParam Preconditions preconditions, PushRequest request) {
    return writes.put(call, call.address(), request, preconditions.onSettings());
  }

  @GET
  @Operation(operationId = "getGroupPush", summary = "Show the push of a group")
  public PushState get(@BeanParam GroupCall call) {
    return pushes.get(call.caller(), call.address());
  }

  @DELETE
  @Produces(MediaType.WILDCARD)
  @Operation(
      operationId = "deleteGroupPush",
      summary = "Delete the push of a group",
      description = "The events wait for other consumers.")
  @APIResponse(responseCode = "204", description = "Deleted")
  public Response delete(@BeanParam GroupCall call, @BeanParam Preconditions preconditions) {
    return writes.delete(call, call.address(), preconditions.onSettings());
  }
}
