package io.restante.web.webhook;

import io.restante.access.Capability;
import io.restante.access.service.AuthorizationCheck;
import io.restante.delivery.webhook.WebhookDefinition;
import io.restante.delivery.webhook.WebhookService;
import io.restante.delivery.webhook.WebhookService.RegisteredWebhook;
import io.restante.engine.idempotency.StoredAnswer;
import io.restante.engine.resource.UpsertResult;
import io.restante.mailbox.MailboxAddress;
import io.restante.platform.precondition.Precondition;
import io.restante.web.call.MailboxCall;
import io.restante.web.error.OpenApiRefusals;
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
import org.eclipse.microprofile.openapi.annotations.extensions.Extension;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** Routes for the webhook of a mailbox. They need the grant to receive from the mailbox. */
@Path("/v1/domains/{domain}/mailboxes/{mailbox}/webhook")
@ApplicationScoped
@Produces(MediaType.APPLICATION_JSON)
@Consumes(MediaType.APPLICATION_JSON)
@Tag(name = "Webhooks")
public class WebhookResource {
  @Inject private WebhookService webhooks;
  @Inject private Writes writes;

  @PUT
  @Extension(name = OpenApiRefusals.ALSO, value = "WEBHOOK_REFUSED")
  @Operation(
      operationId = "putWebhook",
      summary = "Register the webhook of a mailbox",
      description =
          "Replaces an earlier webhook. If the mailbox may have new envelopes, Restante sends"
              + " `POST url {\"mailbox\":\"…\"}`, signed with the secret. Each registration has a"
              + " new secret, which only its response shows.")
  @APIResponse(
      responseCode = "200",
      description = "Replaced",
      content = @Content(schema = @Schema(implementation = WebhookView.Registered.class)))
  @APIResponse(
      responseCode = "201",
      description = "Registered",
      content = @Content(schema = @Schema(implementation = WebhookView.Registered.class)))
  public Response put(
      @BeanParam MailboxCall call, @BeanParam Preconditions preconditions, WebhookRequest request) {
    Precondition precondition = preconditions.onSettings();
    MailboxAddress address = call.address();
    WebhookDefinition wanted = request.toDefinition();
    return writes.runSecretAfter(
        call.facts().with(precondition),
        request,
        AuthorizationCheck.on(address, Capability.MAILBOX_RECEIVE),
        () -> webhooks.requireAllowed(call.caller(), address, wanted.url()),
        () -> answer(webhooks.put(call.caller(), address, wanted, precondition)));
  }

  @GET
  @Extension(name = OpenApiRefusals.ALSO, value = "STORAGE_DAMAGED")
  @Operation(
      operationId = "getWebhook",
      summary = "Show the webhook of a mailbox and the results of its last calls")
  public WebhookView get(@BeanParam MailboxCall call) {
    return WebhookView.of(webhooks.get(call.caller(), call.address()));
  }

  @DELETE
  @Operation(operationId = "deleteWebhook", summary = "Remove the webhook of a mailbox")
  @Produces(MediaType.WILDCARD)
  @APIResponse(responseCode = "204", description = "Removed")
  public Response remove(@BeanParam MailboxCall call, @BeanParam Preconditions preconditions) {
    Precondition precondition = preconditions.onSettings();
    MailboxAddress address = call.address();
    return writes.run(
        call.facts().with(precondition),
        AuthorizationCheck.on(address, Capability.MAILBOX_RECEIVE),
        () -> webhooks.remove(call.caller(), address, precondition));
  }

  static StoredAnswer answer(UpsertResult<RegisteredWebhook> change) {
    return Responses.json(change.created() ? 201 : 200, WebhookView.Registered.of(change.state()));
  }
}
