package io.restante.web.webhook;

import io.restante.access.service.AuthorizationCheck;
import io.restante.delivery.webhook.WebhookDefinition;
import io.restante.delivery.webhook.WebhookService;
import io.restante.platform.precondition.Precondition;
import io.restante.web.call.Call;
import io.restante.web.error.OpenApiRefusals;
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

/** Routes for the webhook of a domain. They need the grant admin on the whole domain. */
@Path("/v1/domains/{domain}/webhook")
@ApplicationScoped
@Produces(MediaType.APPLICATION_JSON)
@Consumes(MediaType.APPLICATION_JSON)
@Tag(name = "Webhooks")
public class DomainWebhookResource {
  @Inject private WebhookService webhooks;
  @Inject private Writes writes;

  @PUT
  @Extension(name = OpenApiRefusals.ALSO, value = "WEBHOOK_REFUSED")
  @Operation(
      operationId = "putDomainWebhook",
      summary = "Register the webhook of a domain",
      description =
          "Replaces an earlier webhook. It serves each mailbox of the domain that has no webhook of"
              + " its own. Restante sends `POST url {\"domain\":\"…\",\"mailbox\":\"…\"}`, signed"
              + " with the secret. Each registration has a new secret, which only its response shows.")
  @APIResponse(
      responseCode = "200",
      description = "Replaced",
      content = @Content(schema = @Schema(implementation = WebhookView.Registered.class)))
  @APIResponse(
      responseCode = "201",
      description = "Registered",
      content = @Content(schema = @Schema(implementation = WebhookView.Registered.class)))
  public Response put(
      @BeanParam Call call, @BeanParam Preconditions preconditions, WebhookRequest request) {
    Precondition precondition = preconditions.onSettings();
    String domain = call.domain();
    WebhookDefinition wanted = request.toDefinition();
    return writes.runSecretAfter(
        call.facts().with(precondition),
        request,
        AuthorizationCheck.administratorOf(domain),
        () -> webhooks.requireAllowedForDomain(call.caller(), domain, wanted.url()),
        () ->
            WebhookResource.answer(
                webhooks.putForDomain(call.caller(), domain, wanted, precondition)));
  }

  @GET
  @Extension(name = OpenApiRefusals.ALSO, value = "STORAGE_DAMAGED")
  @Operation(
      operationId = "getDomainWebhook",
      summary = "Show the webhook of a domain and the results of its last calls")
  public WebhookView get(@BeanParam Call call) {
    return WebhookView.of(webhooks.getForDomain(call.caller(), call.domain()));
  }

  @DELETE
  @Operation(operationId = "deleteDomainWebhook", summary = "Remove the webhook of a domain")
  @Produces(MediaType.WILDCARD)
  @APIResponse(responseCode = "204", description = "Removed")
  public Response remove(@BeanParam Call call, @BeanParam Preconditions preconditions) {
    Precondition precondition = preconditions.onSettings();
    String domain = call.domain();
    return writes.run(
        call.facts().with(precondition),
        AuthorizationCheck.administratorOf(domain),
        () -> webhooks.removeForDomain(call.caller(), domain, precondition));
  }
}
