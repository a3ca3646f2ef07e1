package io.restante.web.admin;

import io.restante.access.ratelimit.RateLimit;
import io.restante.access.service.AuthorizationCheck;
import io.restante.installation.FeatureService;
import io.restante.installation.FeatureService.FeatureStatus;
import io.restante.web.idempotency.Writes;
import io.restante.web.request.Limited;
import io.restante.web.request.RequestFacts;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** Routes for the features that an operator switches on after an upgrade. */
@Path("/v1/admin/features")
@ApplicationScoped
@Limited(RateLimit.ADMINISTRATION)
@Produces(MediaType.APPLICATION_JSON)
@Tag(name = "Administration")
public class FeatureResource {
  @Inject private FeatureService features;
  @Inject private Writes writes;

  /** All features of this build. */
  public record FeatureList(List<FeatureStatus> features) {}

  @GET
  @Operation(
      operationId = "listFeatures",
      summary = "List the features that must be switched on after an upgrade")
  public FeatureList list(@Context HttpServletRequest http) {
    return new FeatureList(features.list(RequestFacts.of(http).caller()));
  }

  @POST
  @Path("{feature}/enable")
  @Operation(
      operationId = "enableFeature",
      summary = "Switch a feature on",
      description =
          "It cannot be switched off, and no earlier build may start afterwards. `UNAVAILABLE` while a node runs an earlier build.")
  @Produces(MediaType.WILDCARD)
  @APIResponse(responseCode = "204", description = "The feature is on")
  public Response enable(@Context HttpServletRequest http, @PathParam("feature") String feature) {
    RequestFacts facts = RequestFacts.of(http);
    return writes.run(
        facts,
        AuthorizationCheck.administrator("feature.enable"),
        () -> features.enable(facts.caller(), feature));
  }
}
