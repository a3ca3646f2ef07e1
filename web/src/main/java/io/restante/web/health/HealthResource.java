package io.restante.web.health;

import io.restante.node.ThisNode;
import io.restante.node.health.HealthCheck;
import io.restante.node.health.ReadinessChecks;
import io.restante.web.json.Json;
import io.restante.web.request.PublicRoute;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.security.SecurityRequirements;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** Health routes for load balancers. */
@Path("/health")
@ApplicationScoped
@PublicRoute
@Produces(MediaType.APPLICATION_JSON)
@Tag(name = "Health")
@SecurityRequirements
public class HealthResource {
  @Inject private ReadinessChecks readiness;
  @Inject private ThisNode node;

  @GET
  @Path("live")
  @Operation(operationId = "getLiveness", summary = "Check that the node is running")
  public HealthView live() {
    return view(HealthCheck.Status.UP, List.of());
  }

  @GET
  @Path("ready")
  @Operation(
      operationId = "getReadiness",
      summary = "Check that the node can serve requests",
      description = "Responds with 503 if it cannot.")
  @APIResponse(
      responseCode = "200",
      description = "The node can serve requests, but may be degraded",
      content = @Content(schema = @Schema(implementation = HealthView.class)))
  @APIResponse(
      responseCode = "503",
      description = "The node cannot serve requests",
      content = @Content(schema = @Schema(implementation = HealthView.class)))
  public Response ready() {
    List<HealthCheck> checks = readiness.checks();
    HealthCheck.Status status = HealthCheck.worst(checks);
    return Response.status(status == HealthCheck.Status.DOWN ? 503 : 200)
        .type(MediaType.APPLICATION_JSON)
        .entity(Json.write(view(status, checks)))
        .build();
  }

  private HealthView view(HealthCheck.Status status, List<HealthCheck> checks) {
    return new HealthView(status, node.version(), node.commit().orElse(null), checks);
  }
}
