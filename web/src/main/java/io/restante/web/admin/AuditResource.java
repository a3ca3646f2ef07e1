package io.restante.web.admin;

import io.restante.access.Caller;
import io.restante.access.audit.AuditPage;
import io.restante.access.audit.AuditQuery;
import io.restante.access.audit.AuditReader;
import io.restante.access.ratelimit.RateLimit;
import io.restante.access.service.AccessControl;
import io.restante.engine.resource.CursorCodec;
import io.restante.web.request.Limited;
import io.restante.web.request.QueryNumbers;
import io.restante.web.request.QueryValues;
import io.restante.web.request.RequestFacts;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** The route of the audit. No route changes the audit. */
@Path("/v1/admin/audit")
@ApplicationScoped
@Limited(RateLimit.ADMINISTRATION)
@Produces(MediaType.APPLICATION_JSON)
@Tag(name = "Administration")
public class AuditResource {
  private static final String RESOURCE = "admin/audit";

  @Inject private AuditReader audit;
  @Inject private AccessControl access;
  @Inject private CursorCodec cursors;

  @GET
  @Operation(
      operationId = "listAuditRecords",
      summary = "List the records of the audit, newest first",
      description =
          "A filter must match the whole value, except an action with `*`. A cursor is also valid with other filters.")
  public AuditView read(
      @Parameter(description = "`nextCursor` of the previous page") @QueryParam("cursor")
          String cursor,
      @Parameter(description = "1 to 100. Default: 50") @QueryParam("limit") String limit,
      @Parameter(description = "Only records of the principal with this id")
          @QueryParam("principal")
          String principal,
      @Parameter(
              description =
                  "Only records of this action, such as `mailbox.delete`. With `*` at the end, all that begin so")
          @QueryParam("action")
          String action,
      @Parameter(description = "Only records of this domain") @QueryParam("domain") String domain,
      @Parameter(description = "Only records of this resource, such as mailboxes/bob")
          @QueryParam("resource")
          String resource,
      @Parameter(description = "Only records with this outcome: `DONE` or an error code")
          @QueryParam("outcome")
          String outcome,
      @Parameter(description = "Only records of this time or later") @QueryParam("from")
          String from,
      @Parameter(description = "Only records before this time") @QueryParam("to") String to,
      @Parameter(description = "Only records of this message. Needs `resource`")
          @QueryParam("messageId")
          String messageId,
      @Context HttpServletRequest http) {
    Caller caller = RequestFacts.of(http).caller();
    access.requireAdministrator(caller, "audit.read");
    AuditQuery query =
        new AuditQuery(
            principal,
            action,
            domain,
            resource,
            outcome,
            QueryValues.time("from", from),
            QueryValues.time("to", to),
            messageId);
    long before = cursor == null ? AuditReader.NEWEST : cursors.decrypt(RESOURCE, cursor, caller);
    AuditPage page =
        audit.page(query, before, (int) QueryNumbers.parse("limit", limit, 50, 1, 100));
    return new AuditView(
        page.entries().stream().map(AuditView.Item::of).toList(),
        cursors.encrypt(RESOURCE, page.position()),
        page.hasMore());
  }
}
