package io.restante.web.access;

import io.restante.access.Caller;
import io.restante.access.ratelimit.RateLimit;
import io.restante.access.service.AuthorizationCheck;
import io.restante.access.service.PrincipalFilter;
import io.restante.access.service.PrincipalKind;
import io.restante.access.service.PrincipalPolicy;
import io.restante.access.service.PrincipalService;
import io.restante.access.service.PrincipalState;
import io.restante.access.service.TokenState;
import io.restante.engine.resource.CountedPosition;
import io.restante.engine.resource.CursorCodec;
import io.restante.engine.resource.DomainService;
import io.restante.error.ValidationFailedException;
import io.restante.mailbox.erasure.ErasureService;
import io.restante.monitoring.dependent.DependentService;
import io.restante.monitoring.dependent.Dependents;
import io.restante.platform.precondition.Precondition;
import io.restante.web.connection.LongLists;
import io.restante.web.error.OpenApiRefusals;
import io.restante.web.idempotency.ErasureRequest;
import io.restante.web.idempotency.Responses;
import io.restante.web.idempotency.Writes;
import io.restante.web.request.Authentication;
import io.restante.web.request.Limited;
import io.restante.web.request.Preconditions;
import io.restante.web.request.QueryNumbers;
import io.restante.web.request.QueryValues;
import io.restante.web.request.RequestFacts;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.extensions.Extension;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** Routes for principals, their grants and their tokens. */
@Path("/v1/principals")
@ApplicationScoped
@Limited(RateLimit.ADMINISTRATION)
@Produces(MediaType.APPLICATION_JSON)
@Consumes(MediaType.APPLICATION_JSON)
@Tag(name = "Administration")
public class PrincipalResource {
  @Inject private PrincipalService principals;
  @Inject private CursorCodec cursors;
  @Inject private ErasureService erasures;
  @Inject private DomainService domains;
  @Inject private DependentService dependents;
  @Inject private Writes writes;
  @Inject private LongLists lists;
  @Inject private Authentication authentication;

  @POST
  @Extension(name = OpenApiRefusals.ALSO, value = "CONFLICT")
  @Operation(
      operationId = "createPrincipal",
      summary = "Create a principal",
      description = "The principal has no grants and no token yet.")
  @APIResponse(
      responseCode = "201",
      description = "Created",
      content = @Content(schema = @Schema(implementation = PrincipalView.class)))
  public Response create(PrincipalRequest request, @Context HttpServletRequest http) {
    RequestFacts facts = RequestFacts.of(http);
    return writes.run(
        facts,
        request,
        AuthorizationCheck.administrator("principal.create"),
        () ->
            Responses.json(
                201,
                PrincipalView.of(
                    principals.create(
                        facts.caller(), request.name(), request.kind(), request.subject()))));
  }

  @GET
  @Operation(
      operationId = "listPrincipals",
      summary = "List principals",
      description =
          "Without a parameter, the response has all principals, oldest first. With one, it is a page by name.")
  public PrincipalView.Page list(
      @Parameter(description = "Only names with this prefix") @QueryParam("prefix") String prefix,
      @Parameter(description = "1 to 100. Default: 50") @QueryParam("limit") String limit,
      @Parameter(description = "`nextCursor` of the previous page") @QueryParam("cursor")
          String cursor,
      @Parameter(description = "The domain of `resource`") @QueryParam("domain") String domain,
      @Parameter(
              description =
                  "Only principals that are not disabled, and have a grant on this resource")
          @QueryParam("resource")
          String resource,
      @Parameter(description = "Only the principal with this subject") @QueryParam("subject")
          String subject,
      @Parameter(description = "Only `DEVICE`, `APPLICATION` or `OPERATOR`") @QueryParam("kind")
          String kind,
      @Parameter(description = "Add `grants` to the principals, except to enrolled devices")
          @QueryParam("grants")
          @DefaultValue("false")
          boolean grants,
      @Context HttpServletRequest http) {
    Caller caller = RequestFacts.of(http).caller();
    if (!grants
        && Stream.of(prefix, limit, cursor, domain, resource, subject, kind)
            .allMatch(Objects::isNull)) {
      Iterable<PrincipalView> all =
          lists.of(
              (after, batch) -> principals.list(caller, after, batch),
              PrincipalState::principalId,
              PrincipalView::of,
              authentication.readCheck(http));
      return new PrincipalView.Page(all, null, null, null);
    }
    PrincipalFilter filter =
        new PrincipalFilter(
            Objects.requireNonNullElse(prefix, ""),
            domain,
            resource,
            subject,
            QueryValues.constant("kind", kind, PrincipalKind.class));
    String list = "principals?prefix=" + filter.prefix();
    String selection = filter.toString();
    CountedPosition start =
        CountedPosition.parse(cursor == null ? "" : cursors.decryptText(list, cursor), selection);
    int size = (int) QueryNumbers.parse("limit", limit, 50, 1, 100);
    PrincipalService.Page page =
        principals.page(
            caller,
            new PrincipalService.PageQuery(filter, start.position(), start.total(), size, grants));
    List<PrincipalView> views =
        page.principals().stream()
            .map(each -> PrincipalView.of(each.principal(), each.grants()))
            .toList();
    return new PrincipalView.Page(
        views,
        page.total(),
        page.hasMore(),
        page.hasMore()
            ? cursors.encryptText(
                list, new CountedPosition(views.getLast().name(), page.total()).text(selection))
            : null);
  }

  @GET
  @Path("{principal}")
  @Operation(operationId = "getPrincipal", summary = "Show a principal")
  public PrincipalView get(
      @PathParam("principal") String principal, @Context HttpServletRequest http) {
    return PrincipalView.of(
        principals.policy(RequestFacts.of(http).caller(), principal).principal());
  }

  @DELETE
  @Path("{principal}")
  @Extension(name = OpenApiRefusals.ALSO, value = "CONFLICT")
  @Operation(
      operationId = "disablePrincipal",
      summary = "Disable a principal for good, or erase it",
      description = "Its tokens become invalid. The envelopes that it has sent stay.")
  @Produces(MediaType.WILDCARD)
  @APIResponse(responseCode = "204", description = "Disabled")
  @APIResponse(responseCode = "202", description = "With `erase`: disabled, and being erased")
  public Response disable(
      @PathParam("principal") String principal,
      @Parameter(description = "Also erase the principal, and the mailbox of an enrolled device")
          @QueryParam("erase")
          @DefaultValue("false")
          boolean erase,
      @Context HttpServletRequest http) {
    RequestFacts facts = RequestFacts.of(http);
    if (erase) {
      return writes.run(
          facts,
          new ErasureRequest(true),
          AuthorizationCheck.administrator("principal.erase"),
          () -> {
            erasures.erasePrincipal(facts.caller(), principal);
            return Responses.ACCEPTED;
          });
    }
    return writes.run(
        facts,
        AuthorizationCheck.administrator("principal.disable"),
        () -> principals.disable(facts.caller(), principal));
  }

  @PUT
  @Path("{principal}/subject")
  @Extension(name = OpenApiRefusals.ALSO, value = "CONFLICT")
  @Operation(
      operationId = "setSubject",
      summary = "Accept tokens of the identity provider for a principal",
      description =
          "A valid token with this subject belongs to the principal. Replaces an earlier subject.")
  @APIResponse(
      responseCode = "200",
      description = "The principal with its subject",
      content = @Content(schema = @Schema(implementation = PrincipalView.class)))
  public Response setSubject(
      @PathParam("principal") String principal,
      @BeanParam Preconditions preconditions,
      SubjectRequest request,
      @Context HttpServletRequest http) {
    Precondition precondition = preconditions.onSettings();
    RequestFacts facts = RequestFacts.of(http).with(precondition);
    return writes.run(
        facts,
        request,
        AuthorizationCheck.administrator("principal.subject"),
        () ->
            Responses.json(
                200,
                PrincipalView.of(
                    principals.setSubject(
                        facts.caller(), principal, request.subject(), precondition))));
  }

  @DELETE
  @Path("{principal}/subject")
  @Operation(
      operationId = "removeSubject",
      summary = "Stop accepting tokens of the identity provider for a principal")
  @Produces(MediaType.WILDCARD)
  @APIResponse(responseCode = "204", description = "The principal has no subject")
  public Response removeSubject(
      @PathParam("principal") String principal,
      @BeanParam Preconditions preconditions,
      @Context HttpServletRequest http) {
    Precondition precondition = preconditions.onSettings();
    RequestFacts facts = RequestFacts.of(http).with(precondition);
    return writes.run(
        facts,
        AuthorizationCheck.administrator("principal.subject.remove"),
        () -> principals.removeSubject(facts.caller(), principal, precondition));
  }

  @GET
  @Path("{principal}/dependents")
  @Operation(
      operationId = "getPrincipalDependents",
      summary = "Show the routes, forwards, schedules, pushes and webhooks that run as a principal")
  public Dependents dependents(
      @PathParam("principal") String principal, @Context HttpServletRequest http) {
    return dependents.ofPrincipal(RequestFacts.of(http).caller(), principal);
  }

  @GET
  @Path("{principal}/grants")
  @Operation(
      operationId = "getGrants",
      summary = "Show the grants and the policy epoch of a principal")
  public PrincipalView.Grants grants(
      @PathParam("principal") String principal, @Context HttpServletRequest http) {
    return view(principals.policy(RequestFacts.of(http).caller(), principal));
  }

  @PUT
  @Path("{principal}/grants")
  @Extension(name = OpenApiRefusals.ALSO, value = "REVISION_CONFLICT CONFLICT")
  @Operation(
      operationId = "replaceGrants",
      summary = "Replace the grants of a principal",
      description =
          "If the policy epoch is not the one in `If-Match`, the request fails with"
              + " `REVISION_CONFLICT`.")
  @APIResponse(
      responseCode = "200",
      description = "Replaced",
      content = @Content(schema = @Schema(implementation = PrincipalView.Grants.class)))
  public Response replaceGrants(
      @PathParam("principal") String principal,
      @Parameter(description = "The policy epoch, in quotes") @HeaderParam("If-Match")
          String ifMatch,
      GrantsRequest request,
      @Context HttpServletRequest http) {
    RequestFacts facts = RequestFacts.of(http);
    long epoch = epoch(ifMatch);
    return writes.run(
        facts,
        new Replacement(epoch, request),
        AuthorizationCheck.administrator("principal.grants"),
        () ->
            Responses.json(
                200,
                view(
                    principals.replaceGrants(
                        facts.caller(), principal, epoch, request.toGrants()))));
  }

  private PrincipalView.Grants view(PrincipalPolicy policy) {
    return PrincipalView.Grants.of(policy, domains.missing(policy.namedDomains()));
  }

  @GET
  @Path("{principal}/tokens")
  @Operation(
      operationId = "listTokens",
      summary = "List the tokens of a principal",
      description = "Shows ids, labels and times, never the tokens.")
  public PrincipalView.Tokens tokens(
      @PathParam("principal") String principal, @Context HttpServletRequest http) {
    Caller caller = RequestFacts.of(http).caller();
    return new PrincipalView.Tokens(
        lists.of(
            (after, batch) -> principals.tokens(caller, principal, after, batch),
            TokenState::tokenId,
            PrincipalView.Token::of,
            authentication.readCheck(http)));
  }

  @POST
  @Path("{principal}/tokens")
  @Operation(
      operationId = "issueToken",
      summary = "Issue a token for a principal",
      description = "No later response shows the token.")
  @APIResponse(
      responseCode = "201",
      description = "Issued",
      content = @Content(schema = @Schema(implementation = PrincipalView.NewToken.class)))
  public Response issueToken(
      @PathParam("principal") String principal,
      TokenRequest request,
      @Context HttpServletRequest http) {
    RequestFacts facts = RequestFacts.of(http);
    return writes.runSecret(
        facts,
        request,
        AuthorizationCheck.administrator("token.issue"),
        () ->
            Responses.json(
                201,
                PrincipalView.NewToken.of(
                    principals.issueToken(
                        facts.caller(), principal, request.label(), request.expiresAt()))));
  }

  @DELETE
  @Path("{principal}/tokens/{token}")
  @Operation(
      operationId = "revokeToken",
      summary = "Revoke a token",
      description = "The token becomes invalid on every node within two seconds.")
  @Produces(MediaType.WILDCARD)
  @APIResponse(responseCode = "204", description = "Revoked")
  public Response revokeToken(
      @PathParam("principal") String principal,
      @PathParam("token") String token,
      @Context HttpServletRequest http) {
    RequestFacts facts = RequestFacts.of(http);
    return writes.run(
        facts,
        AuthorizationCheck.administrator("token.revoke"),
        () -> principals.revokeToken(facts.caller(), principal, token));
  }

  private static long epoch(String ifMatch) {
    return Preconditions.number(ifMatch)
        .orElseThrow(
            () ->
                new ValidationFailedException(
                    "If-Match", "must be the policy epoch in quotes, such as \"1\""));
  }

  private record Replacement(long epoch, GrantsRequest grants) {}
}
