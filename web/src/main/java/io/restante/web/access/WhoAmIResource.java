package io.restante.web.access;

import io.restante.access.Caller;
import io.restante.access.service.PrincipalService;
import io.restante.node.ThisNode;
import io.restante.platform.dispatch.DispatchGate;
import io.restante.web.request.NeedsNoFlush;
import io.restante.web.request.RequestFacts;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** The route that shows callers their own principal. */
@Path("/v1/whoami")
@ApplicationScoped
@Produces(MediaType.APPLICATION_JSON)
@Tag(name = "Access")
public class WhoAmIResource {
  @Inject private PrincipalService principals;
  @Inject private ThisNode node;
  @Inject private DispatchGate dispatch;

  @GET
  @NeedsNoFlush
  @Operation(operationId = "whoAmI", summary = "Show the principal and the grants of the caller")
  public PrincipalView.Self get(@Context HttpServletRequest http) {
    Caller caller = RequestFacts.of(http).caller();
    return PrincipalView.Self.of(
        principals.policy(caller, caller.principalId()), node, dispatch.state());
  }
}
