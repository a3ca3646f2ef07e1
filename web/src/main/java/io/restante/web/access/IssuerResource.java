package io.restante.web.access;

import io.restante.access.ratelimit.RateLimit;
import io.restante.access.service.AuthorizationCheck;
import io.restante.access.service.IssuerService;
import io.restante.platform.database.BoundedSweep;
import io.restante.platform.database.TransactionRetry;
import io.restante.web.idempotency.Responses;
import io.restante.web.idempotency.Writes;
import io.restante.web.request.Limited;
import io.restante.web.request.RequestFacts;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** The route that confirms a change of the identity provider. */
@Path("/v1/admin/issuer")
@ApplicationScoped
@Limited(RateLimit.ADMINISTRATION)
@Tag(name = "Administration")
public class IssuerResource {
  @Inject private IssuerService issuers;
  @Inject private TransactionRetry retry;
  @Inject private Writes writes;

  @PUT
  @Operation(
      operationId = "acceptIssuer",
      summary = "Accept the tokens of another identity provider",
      description =
          "Tokens of the earlier issuer are refused afterwards. If the issuer is accepted already, nothing changes.")
  @Consumes(MediaType.APPLICATION_JSON)
  @Produces(MediaType.WILDCARD)
  @APIResponse(responseCode = "204", description = "The subjects belong to this issuer")
  public Response accept(@Context HttpServletRequest http, IssuerRequest request) {
    RequestFacts facts = RequestFacts.of(http);
    return writes.runInBatches(
        facts,
        request,
        AuthorizationCheck.administrator(IssuerService.ACTION),
        () -> {
          while (!retry.call(
              () -> issuers.accept(facts.caller(), request.issuer(), request.subjects()))) {
            BoundedSweep.pause();
          }
          return null;
        },
        nothing -> Responses.NO_CONTENT);
  }
}
