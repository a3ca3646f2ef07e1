package io.restante.web.admin;

import io.restante.access.ratelimit.RateLimit;
import io.restante.access.service.AuthorizationCheck;
import io.restante.installation.upgrade.UpgradeService;
import io.restante.web.idempotency.Writes;
import io.restante.web.request.Limited;
import io.restante.web.request.RequestFacts;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** The route that completes a rolling upgrade before its hour is over. */
@Path("/v1/admin/upgrade/complete")
@ApplicationScoped
@Limited(RateLimit.ADMINISTRATION)
@Tag(name = "Administration")
public class UpgradeResource {
  @Inject private UpgradeService upgrade;
  @Inject private Writes writes;

  @POST
  @Operation(
      operationId = "completeUpgrade",
      summary = "Complete an upgrade now",
      description =
          "No earlier build can start afterwards. `UNAVAILABLE` while a node of an earlier build reports.")
  @Produces(MediaType.WILDCARD)
  @APIResponse(responseCode = "204", description = "The upgrade is complete")
  public Response complete(@Context HttpServletRequest http) {
    RequestFacts facts = RequestFacts.of(http);
    return writes.run(
        facts,
        AuthorizationCheck.administrator("upgrade.complete"),
        () -> upgrade.complete(facts.caller()));
  }
}
