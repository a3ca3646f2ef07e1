package io.restante.web.mailbox;

import io.restante.access.Caller;
import io.restante.access.Capability;
import io.restante.access.ratelimit.RateLimit;
import io.restante.access.service.AuthorizationCheck;
import io.restante.engine.resource.CursorCodec;
import io.restante.mailbox.MailboxAddress;
import io.restante.mailbox.administration.QuarantinePage;
import io.restante.mailbox.administration.QuarantineService;
import io.restante.platform.precondition.Precondition;
import io.restante.web.call.MailboxCall;
import io.restante.web.error.OpenApiRefusals;
import io.restante.web.idempotency.Writes;
import io.restante.web.request.Limited;
import io.restante.web.request.Preconditions;
import io.restante.web.request.QueryNumbers;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.extensions.Extension;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** Routes for the quarantined envelopes of a mailbox. */
@Path("/v1/domains/{domain}/mailboxes/{mailbox}/quarantine")
@ApplicationScoped
@Limited(RateLimit.ADMINISTRATION)
@Produces(MediaType.APPLICATION_JSON)
@Tag(name = "Quarantine")
public class QuarantineResource {
  @Inject private QuarantineService quarantine;
  @Inject private CursorCodec cursors;
  @Inject private Writes writes;

  @GET
  @Operation(
      operationId = "listQuarantinedEnvelopes",
      summary = "List the quarantined envelopes of a mailbox, oldest first, without their bodies")
  public QuarantineView.Page list(
      @BeanParam MailboxCall call,
      @Parameter(description = "`nextCursor` of the previous page") @QueryParam("cursor")
          String cursor,
      @Parameter(description = "1 to 100. Default: 50") @QueryParam("limit") String limit) {
    Caller caller = call.caller();
    MailboxAddress address = call.address();
    String resource =
        call.domain()
            + "/"
            + address.resource()
            + "/quarantine#"
            + quarantine.require(caller, address);
    long after = cursor == null ? 0 : cursors.decrypt(resource, cursor, caller);
    QuarantinePage page =
        quarantine.page(
            caller, address, after, (int) QueryNumbers.parse("limit", limit, 50, 1, 100));
    return QuarantineView.Page.of(page, cursors.encrypt(resource, page.position()));
  }

  @POST
  @Path("{sequence}/release")
  @Extension(name = OpenApiRefusals.ALSO, value = "STORAGE_DAMAGED")
  @Operation(
      operationId = "releaseQuarantinedEnvelope",
      summary = "Return a quarantined envelope to its mailbox",
      description =
          "If the body still cannot be decrypted, the request fails with `STORAGE_DAMAGED`. The"
              + " envelope keeps its sequence. A receiver that has already pulled later envelopes"
              + " must start again without a cursor to get it.")
  @Produces(MediaType.WILDCARD)
  @APIResponse(responseCode = "204", description = "The envelope is pending again")
  public Response release(
      @BeanParam MailboxCall call,
      @PathParam("sequence") String sequence,
      @BeanParam Preconditions preconditions) {
    return change(call, sequence, preconditions.onSettings(), quarantine::release);
  }

  @DELETE
  @Path("{sequence}")
  @Operation(
      operationId = "deleteQuarantinedEnvelope",
      summary = "Delete a quarantined envelope",
      description = "Its sender can submit the same message id again, as a new envelope.")
  @Produces(MediaType.WILDCARD)
  @APIResponse(responseCode = "204", description = "Deleted")
  public Response drop(
      @BeanParam MailboxCall call,
      @PathParam("sequence") String sequence,
      @BeanParam Preconditions preconditions) {
    return change(call, sequence, preconditions.onSettings(), quarantine::drop);
  }

  private Response change(MailboxCall call, String sequence, Precondition precondition, Act act) {
    MailboxAddress address = call.address();
    long place = QueryNumbers.parse("sequence", sequence, 0, 1, Long.MAX_VALUE);
    return writes.run(
        call.facts().with(precondition),
        AuthorizationCheck.on(address, Capability.ADMIN),
        () -> act.on(call.caller(), address, place, precondition));
  }

  private interface Act {
    void on(Caller caller, MailboxAddress address, long sequence, Precondition precondition);
  }
}
