package io.restante.web.deprecated;

import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import io.restante.web.call.MailboxCall;
import io.restante.web.error.OpenApiRefusals;
import io.restante.web.request.Preconditions;
import io.restante.web.webhook.WebhookRequest;
import io.restante.web.webhook.WebhookResource;
import io.restante.web.webhook.WebhookView;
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

/**
 * The routes of {@link WebhookResource} at their former path. A rewrite of the path would not do,
 * because the path is part of the stored idempotency key.
 */
@Path("/v1/domains/{domain}/mailboxes/{mailbox}/wake")
@ApplicationScoped
@Produces(MediaType.APPLICATION_JSON)
@Consumes(MediaType.APPLICATION_JSON)
@Tag(name = "Deprecated")
public class WakeResource {
  @Inject private WebhookResource webhooks;

  @PUT
  @Extension(name = OpenApiRefusals.ALSO, value = "CALLBACK_REFUSED")
  @Operation(operationId = "putWake", summary = "Use PUT …/webhook", deprecated = true)
  @APIResponse(
      responseCode = "200",
      description = "Replaced",
      content = @Content(schema = @Schema(implementation = WebhookView.Registered.class)))
  @APIResponse(
      responseCode = "201",
      description = "Registered",
      content = @Content(schema = @Schema(implementation = WebhookView.Registered.class)))
  @SuppressWarnings("deprecation")
  public Response put(
      @BeanParam MailboxCall call, @BeanParam Preconditions preconditions, WebhookRequest request) {
    try {
      return webhooks.put(call, preconditions, request);
    } catch (RestanteException refusal) {
      if (refusal.code() == ErrorCode.WEBHOOK_REFUSED) {
        throw new RestanteException(
            ErrorCode.CALLBACK_REFUSED, refusal.getMessage(), null, refusal);
      }
      throw refusal;
    }
  }

  @GET
  @Extension(name = OpenApiRefusals.ALSO, value = "STORAGE_DAMAGED")
  @Operation(operationId = "getWake", summary = "Use GET …/webhook", deprecated = true)
  public WebhookView get(@BeanParam MailboxCall call) {
    return webhooks.get(call);
  }

  @DELETE
  @Operation(operationId = "deleteWake", summary = "Use DELETE …/webhook", deprecated = true)
  @Produces(MediaType.WILDCARD)
  @APIResponse(responseCode = "204", description = "Removed")
  public Response remove(@BeanParam MailboxCall call, @BeanParam Preconditions preconditions) {
    return webhooks.remove(call, preconditions);
  }
}
