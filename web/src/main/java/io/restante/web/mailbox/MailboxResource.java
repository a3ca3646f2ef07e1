package io.restante.web.mailbox;

import io.restante.access.Capability;
import io.restante.access.service.AuthorizationCheck;
import io.restante.engine.idempotency.StoredAnswer;
import io.restante.engine.resource.ContentDeletion;
import io.restante.engine.resource.UpsertResult;
import io.restante.mailbox.MailboxAddress;
import io.restante.mailbox.MailboxState;
import io.restante.mailbox.service.MailboxService;
import io.restante.platform.precondition.Precondition;
import io.restante.web.call.MailboxCall;
import io.restante.web.error.OpenApiRefusals;
import io.restante.web.idempotency.Responses;
import io.restante.web.idempotency.Writes;
import io.restante.web.request.DeletionParameters;
import io.restante.web.request.Preconditions;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.extensions.Extension;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** Routes that create, change, show and delete a mailbox. */
@Path("/v1/domains/{domain}/mailboxes/{mailbox}")
@ApplicationScoped
@Produces(MediaType.APPLICATION_JSON)
@Consumes(MediaType.APPLICATION_JSON)
@Tag(name = "Mailboxes")
public class MailboxResource {
  @Inject private MailboxService mailboxes;
  @Inject private Writes writes;

  @PUT
  @Extension(name = OpenApiRefusals.ALSO, value = "CONFLICT")
  @Operation(
      operationId = "putMailbox",
      summary = "Create or change a mailbox",
      description = "An absent field keeps its value, or gets the default in a new mailbox.")
  @APIResponse(
      responseCode = "200",
      description = "Changed",
      content = @Content(schema = @Schema(implementation = MailboxView.class)))
  @APIResponse(
      responseCode = "201",
      description = "Created",
      content = @Content(schema = @Schema(implementation = MailboxView.class)))
  public Response put(
      @BeanParam MailboxCall call, @BeanParam Preconditions preconditions, MailboxRequest request) {
    MailboxAddress address = call.address();
    Precondition precondition = preconditions.onSettings();
    return writes.run(
        call.facts().with(precondition),
        request,
        AuthorizationCheck.on(address, Capability.MAILBOX_MANAGE),
        () -> answer(mailboxes.put(call.caller(), address, request::applyTo, precondition)));
  }

  @GET
  @Operation(operationId = "getMailbox", summary = "Show a mailbox and its counters")
  public MailboxView get(@BeanParam MailboxCall call) {
    return MailboxView.of(mailboxes.get(call.caller(), call.address()));
  }

  @DELETE
  @Extension(name = OpenApiRefusals.ALSO, value = "CONFLICT")
  @Operation(
      operationId = "deleteMailbox",
      summary = "Delete a mailbox",
      description =
          "If the mailbox has envelopes, the request fails with `CONFLICT`, unless `force` is"
              + " true.")
  @Produces(MediaType.WILDCARD)
  @APIResponse(responseCode = "204", description = "Deleted")
  public Response delete(
      @BeanParam MailboxCall call,
      @Parameter(description = "Also delete a mailbox with envelopes. Needs the grant `admin`")
          @QueryParam("force")
          @DefaultValue("false")
          boolean force,
      @BeanParam DeletionParameters parameters) {
    MailboxAddress address = call.address();
    ContentDeletion deletion = parameters.toDeletion(force);
    return writes.run(
        call.facts().with(deletion.precondition()),
        new Deletion(force, deletion.through()),
        AuthorizationCheck.on(address, force ? Capability.ADMIN : Capability.MAILBOX_MANAGE),
        () -> {
          mailboxes.delete(call.caller(), address, deletion);
          return new StoredAnswer(Response.Status.NO_CONTENT.getStatusCode(), null);
        });
  }

  private static StoredAnswer answer(UpsertResult<MailboxState> change) {
    return Responses.json(change.created() ? 201 : 200, MailboxView.of(change.state()));
  }

  private record Deletion(boolean force, Long through) {}
}
