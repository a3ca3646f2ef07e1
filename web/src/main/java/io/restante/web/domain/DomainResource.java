package io.restante.web.domain;

import io.restante.access.ratelimit.RateLimit;
import io.restante.access.service.AuthorizationCheck;
import io.restante.engine.idempotency.StoredAnswer;
import io.restante.engine.resource.DomainService;
import io.restante.engine.resource.DomainState;
import io.restante.engine.resource.UpsertResult;
import io.restante.platform.precondition.Precondition;
import io.restante.web.call.Call;
import io.restante.web.connection.LongLists;
import io.restante.web.error.OpenApiRefusals;
import io.restante.web.idempotency.Responses;
import io.restante.web.idempotency.Writes;
import io.restante.web.request.Authentication;
import io.restante.web.request.Limited;
import io.restante.web.request.Preconditions;
import io.restante.web.request.RequestFacts;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.extensions.Extension;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** Routes that create, list and delete domains. */
@Path("/v1/domains")
@ApplicationScoped
@Limited(RateLimit.ADMINISTRATION)
@Produces(MediaType.APPLICATION_JSON)
@Consumes(MediaType.APPLICATION_JSON)
@Tag(name = "Administration")
public class DomainResource {
  @Inject private DomainService domains;
  @Inject private Writes writes;
  @Inject private LongLists lists;
  @Inject private Authentication authentication;

  @PUT
  @Path("{domain}")
  @Operation(
      operationId = "putDomain",
      summary = "Create a domain",
      description = "If the domain exists, nothing changes.")
  @APIResponse(
      responseCode = "200",
      description = "The domain existed already",
      content = @Content(schema = @Schema(implementation = DomainView.class)))
  @APIResponse(
      responseCode = "201",
      description = "Created",
      content = @Content(schema = @Schema(implementation = DomainView.class)))
  public Response put(
      @BeanParam Call call, @BeanParam Preconditions preconditions, DomainRequest request) {
    Precondition precondition = preconditions.onSettings();
    return writes.run(
        call.facts().with(precondition),
        request,
        AuthorizationCheck.administrator("domain.create"),
        () -> {
          UpsertResult<DomainState> change = domains.ensure(call.caller(), call.domain());
          // A domain has no settings, and so no tag. A refusal rolls the creation back.
          precondition.require(
              "domain", () -> change.created() ? Optional.empty() : Optional.of(""));
          return Responses.json(change.created() ? 201 : 200, DomainView.of(change.state()));
        });
  }

  @DELETE
  @Path("{domain}")
  @Consumes(MediaType.WILDCARD)
  @Produces(MediaType.WILDCARD)
  @Extension(name = OpenApiRefusals.ALSO, value = "CONFLICT")
  @Operation(
      operationId = "deleteDomain",
      summary = "Delete an empty domain",
      description = "The grants and forwards that name it end. Its audit records stay.")
  @APIResponse(responseCode = "204", description = "Deleted")
  public Response delete(@BeanParam Call call) {
    return writes.run(
        call.facts(),
        new DomainRequest(),
        AuthorizationCheck.administrator("domain.delete"),
        () -> {
          domains.delete(call.caller(), call.domain());
          return new StoredAnswer(Response.Status.NO_CONTENT.getStatusCode(), null);
        });
  }

  @GET
  @Operation(operationId = "listDomains", summary = "List all domains")
  public DomainView.Page list(@Context HttpServletRequest http) {
    return new DomainView.Page(
        lists.of(
            (after, batch) -> domains.list(RequestFacts.of(http).caller(), after, batch),
            DomainState::name,
            DomainView::of,
            authentication.readCheck(http)));
  }
}
