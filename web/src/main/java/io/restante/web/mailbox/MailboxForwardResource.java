package io.restante.web.mailbox;

import io.restante.access.Capability;
import io.restante.access.service.AuthorizationCheck;
import io.restante.delivery.mailbox.MailboxForwardAdministration;
import io.restante.delivery.mailbox.MailboxForwardSettings;
import io.restante.delivery.mailbox.MailboxForwardState;
import io.restante.engine.resource.UpsertResult;
import io.restante.mailbox.MailboxAddress;
import io.restante.platform.precondition.Precondition;
import io.restante.web.call.MailboxCall;
import io.restante.web.idempotency.Responses;
import io.restante.web.idempotency.Writes;
import io.restante.web.request.Preconditions;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** Routes that set, show and delete the forward of a mailbox. */
@Path("/v1/domains/{domain}/mailboxes/{mailbox}/forward")
@ApplicationScoped
@Produces(MediaType.APPLICATION_JSON)
@Tag(name = "Mailboxes")
public class MailboxForwardResource {
  @Inject private MailboxForwardAdministration forwards;
  @Inject private Writes writes;

  @PUT
  @Consumes(MediaType.APPLICATION_JSON)
  @Operation(
      operationId = "putMailboxForward",
      summary = "Forward the envelopes of a mailbox to a queue",
      description = "Replaces the whole forward. The forward runs as the caller.")
  @APIResponse(
      responseCode = "200",
      description = "Replaced",
      content = @Content(schema = @Schema(implementation = MailboxForwardState.class)))
  @APIResponse(
      responseCode = "201",
      description = "Created",
      content = @Content(schema = @Schema(implementation = MailboxForwardState.class)))
  public Response put(
      @BeanParam MailboxCall call,
      @BeanParam Preconditions preconditions,
      MailboxForwardSettings settings) {
    Precondition precondition = preconditions.onSettings();
    MailboxAddress mailbox = call.address();
    return writes.run(
        call.facts().with(precondition),
        settings,
        AuthorizationCheck.on(mailbox, Capability.MAILBOX_MANAGE),
        () -> {
          UpsertResult<MailboxForwardState> change =
              forwards.put(call.caller(), mailbox, settings, precondition);
          return Responses.json(change.created() ? 201 : 200, change.state());
        });
  }

  @GET
  @Operation(operationId = "getMailboxForward", summary = "Show the forward of a mailbox")
  public MailboxForwardState get(@BeanParam MailboxCall call) {
    return forwards.get(call.caller(), call.address());
  }

  @DELETE
  @Operation(
      operationId = "deleteMailboxForward",
      summary = "Delete the forward of a mailbox",
      description = "Pending envelopes stay in the mailbox.")
  @Produces(MediaType.WILDCARD)
  @APIResponse(responseCode = "204", description = "Deleted")
  public Response delete(@BeanParam MailboxCall call, @BeanParam Preconditions preconditions) {
    Precondition precondition = preconditions.onSettings();
    MailboxAddress mailbox = call.address();
    return writes.run(
        call.facts().with(precondition),
        AuthorizationCheck.on(mailbox, Capability.MAILBOX_MANAGE),
        () -> forwards.delete(call.caller(), mailbox, precondition));
  }
}
