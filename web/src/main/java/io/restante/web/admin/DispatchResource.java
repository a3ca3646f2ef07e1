package io.restante.web.admin;

import io.restante.access.ratelimit.RateLimit;
import io.restante.access.service.AuthorizationCheck;
import io.restante.installation.DispatchStatus;
import io.restante.installation.InstallationService;
import io.restante.web.error.OpenApiRefusals;
import io.restante.web.idempotency.Writes;
import io.restante.web.request.Limited;
import io.restante.web.request.RequestFacts;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.extensions.Extension;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** Routes that show, pause and resume the dispatch of the whole installation. */
@Path("/v1/admin/dispatch")
@ApplicationScoped
@Limited(RateLimit.ADMINISTRATION)
@Produces(MediaType.APPLICATION_JSON)
@Tag(name = "Administration")
public class DispatchResource {
  @Inject private InstallationService installation;
  @Inject private Writes writes;

  @GET
  @Operation(
      operationId = "getDispatch",
      summary = "Show the dispatch state, and the work that a resume would start")
  public DispatchStatus show(@Context HttpServletRequest http) {
    return installation.status(RequestFacts.of(http).caller());
  }

  @POST
  @Path("pause")
  @Operation(
      operationId = "pauseDispatch",
      summary = "Pause the whole installation",
      description =
          "Within two seconds, all nodes refuse receives, and start no background work that sends"
              + " or deletes.")
  @Produces(MediaType.WILDCARD)
  @APIResponse(responseCode = "204", description = "The state is `PAUSED`, or still `RESTORED`")
  public Response pause(@Context HttpServletRequest http) {
    RequestFacts facts = RequestFacts.of(http);
    return writes.run(
        facts,
        AuthorizationCheck.administrator("dispatch.pause"),
        () -> installation.pause(facts.caller()));
  }

  @POST
  @Path("resume")
  @Extension(name = OpenApiRefusals.ALSO, value = "CONFLICT")
  @Operation(
      operationId = "resumeDispatch",
      summary = "Resume the whole installation",
      description = "Paused resources stay paused. `CONFLICT` in the state `RESTORED`.")
  @Produces(MediaType.WILDCARD)
  @APIResponse(responseCode = "204", description = "The state is `RUNNING`")
  public Response resume(@Context HttpServletRequest http) {
    RequestFacts facts = RequestFacts.of(http);
    return writes.run(
        facts,
        AuthorizationCheck.administrator("dispatch.resume"),
        () -> installation.resume(facts.caller()));
  }
}
