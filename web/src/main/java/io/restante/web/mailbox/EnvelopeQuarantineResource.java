package io.restante.web.mailbox;

import io.restante.access.Capability;
import io.restante.access.ratelimit.RateLimit;
import io.restante.access.service.AuthorizationCheck;
import io.restante.mailbox.MailboxAddress;
import io.restante.mailbox.administration.QuarantineService;
import io.restante.platform.precondition.Precondition;
import io.restante.web.call.MailboxCall;
import io.restante.web.error.OpenApiRefusals;
import io.restante.web.idempotency.Responses;
import io.restante.web.idempotency.Writes;
import io.restante.web.request.Limited;
import io.restante.web.request.Preconditions;
import io.restante.web.request.QueryNumbers;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.extensions.Extension;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** The route that quarantines an envelope. */
@Path("/v1/domains/{domain}/mailboxes/{mailbox}/envelopes/{sequence}/quarantine")
@ApplicationScoped
@Limited(RateLimit.ADMINISTRATION)
@Produces(MediaType.APPLICATION_JSON)
@Tag(name = "Quarantine")
public class EnvelopeQuarantineResource {
  @Inject private QuarantineService quarantine;
  @Inject private Writes writes;

  @POST
  @Extension(name = OpenApiRefusals.ALSO, value = "CONFLICT")
  @Operation(
      operationId = "quarantineEnvelope",
      summary = "Quarantine an envelope whose body cannot be decrypted",
      description =
          "Then receivers of the mailbox can continue. Nothing is deleted. If the body can be"
              + " decrypted, the request fails with `CONFLICT`. Safe to repeat.")
  @APIResponse(
      responseCode = "200",
      description = "Quarantined",
      content = @Content(schema = @Schema(implementation = QuarantineView.class)))
  public Response add(
      @BeanParam MailboxCall call,
      @PathParam("sequence") String sequence,
      @BeanParam Preconditions preconditions) {
    Precondition precondition = preconditions.onSettings();
    MailboxAddress address = call.address();
    long place = QueryNumbers.parse("sequence", sequence, 0, 1, Long.MAX_VALUE);
    return writes.run(
        call.facts().with(precondition),
        new Addition(),
        AuthorizationCheck.on(address, Capability.ADMIN),
        () ->
            Responses.json(
                200,
                QuarantineView.of(quarantine.add(call.caller(), address, place, precondition))));
  }

  private record Addition() {}
}
