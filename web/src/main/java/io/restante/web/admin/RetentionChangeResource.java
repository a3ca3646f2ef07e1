package io.restante.web.admin;

import io.restante.access.Caller;
import io.restante.access.ratelimit.RateLimit;
import io.restante.access.service.AuthorizationCheck;
import io.restante.engine.resource.CursorCodec;
import io.restante.mailbox.retention.RetentionChangeService;
import io.restante.web.error.OpenApiRefusals;
import io.restante.web.idempotency.Responses;
import io.restante.web.idempotency.Writes;
import io.restante.web.request.Limited;
import io.restante.web.request.QueryNumbers;
import io.restante.web.request.RequestFacts;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.extensions.Extension;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/**
 * Routes that shorten the lifetime of stored envelopes. A preview comes first, and its confirmation
 * starts the change.
 */
@Path("/v1/admin/retention-changes")
@ApplicationScoped
@Limited(RateLimit.ADMINISTRATION)
@Produces(MediaType.APPLICATION_JSON)
@Tag(name = "Administration")
public class RetentionChangeResource {
  private static final String RESOURCE = "admin/retention-changes";

  @Inject private RetentionChangeService changes;
  @Inject private CursorCodec cursors;
  @Inject private Writes writes;

  @POST
  @Consumes(MediaType.APPLICATION_JSON)
  @Extension(name = OpenApiRefusals.ALSO, value = "NOT_FOUND")
  @Operation(
      operationId = "previewRetentionChange",
      summary = "Preview a shorter lifetime for stored envelopes",
      description =
          "Changes no envelope. To apply the change, confirm it with the token of the response"
              + " within ten minutes.")
  @APIResponse(
      responseCode = "201",
      description = "The envelopes that would be removed, and those that would expire earlier",
      content = @Content(schema = @Schema(implementation = RetentionChangeView.class)))
  public Response preview(RetentionChangeRequest request, @Context HttpServletRequest http) {
    RequestFacts facts = RequestFacts.of(http);
    return writes.runSecret(
        facts,
        request,
        AuthorizationCheck.administrator("retention-change.preview"),
        () ->
            Responses.json(
                201,
                RetentionChangeView.of(
                    changes.preview(
                        facts.caller(),
                        request.domainOrAll(),
                        request.mailboxPattern(),
                        request.ttlSeconds()))));
  }

  @POST
  @Path("{change}/apply")
  @Consumes(MediaType.APPLICATION_JSON)
  @Extension(name = OpenApiRefusals.ALSO, value = "TOKEN_INVALID TOKEN_EXPIRED")
  @Operation(
      operationId = "applyRetentionChange",
      summary = "Apply a retention change after its preview",
      description =
          "The change runs in the background. If its node stops, another node continues. Safe to"
              + " repeat.")
  @APIResponse(
      responseCode = "202",
      description = "The change has started, or had started before",
      content = @Content(schema = @Schema(implementation = RetentionChangeView.class)))
  public Response apply(
      @PathParam("change") String change,
      RetentionChangeView.Confirmation request,
      @Context HttpServletRequest http) {
    RequestFacts facts = RequestFacts.of(http);
    return writes.run(
        facts,
        request,
        AuthorizationCheck.administrator("retention-change.apply"),
        () ->
            Responses.json(
                202,
                RetentionChangeView.of(
                    changes.apply(facts.caller(), change, request.confirmationToken()))));
  }

  @GET
  @Path("{change}")
  @Operation(
      operationId = "getRetentionChange",
      summary = "Show a retention change and its progress")
  public RetentionChangeView get(
      @PathParam("change") String change, @Context HttpServletRequest http) {
    return RetentionChangeView.of(changes.get(RequestFacts.of(http).caller(), change));
  }

  @GET
  @Operation(
      operationId = "listRetentionChanges",
      summary = "List the retention changes, newest first")
  public RetentionChangeView.Page list(
      @Parameter(description = "`nextCursor` of the previous page") @QueryParam("cursor")
          String cursor,
      @Parameter(description = "1 to 100. Default: 50") @QueryParam("limit") String limit,
      @Context HttpServletRequest http) {
    Caller caller = RequestFacts.of(http).caller();
    long before = cursor == null ? Long.MAX_VALUE : cursors.decrypt(RESOURCE, cursor, caller);
    RetentionChangeService.Page page =
        changes.page(caller, before, (int) QueryNumbers.parse("limit", limit, 50, 1, 100));
    return new RetentionChangeView.Page(
        page.changes().stream().map(RetentionChangeView::of).toList(),
        cursors.encrypt(RESOURCE, page.position()),
        page.hasMore());
  }
}
