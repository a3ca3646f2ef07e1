package io.restante.web.device;

import io.restante.access.Capability;
import io.restante.access.service.AuthorizationCheck;
import io.restante.mailbox.MailboxAddress;
import io.restante.mailbox.erasure.ErasureService;
import io.restante.platform.precondition.Precondition;
import io.restante.web.call.DeviceCall;
import io.restante.web.error.OpenApiRefusals;
import io.restante.web.idempotency.ErasureRequest;
import io.restante.web.idempotency.Responses;
import io.restante.web.idempotency.Writes;
import io.restante.web.request.Preconditions;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.extensions.Extension;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** The route that erases a device. */
@Path("/v1/domains/{domain}/devices/{device}")
@ApplicationScoped
@Tag(name = "Devices")
public class DeviceErasureResource {
  @Inject private ErasureService erasures;
  @Inject private Writes writes;

  @DELETE
  @Extension(name = OpenApiRefusals.ALSO, value = "CONFLICT")
  @Operation(
      operationId = "eraseDevice",
      summary = "Erase a device with its mailbox",
      description =
          "This cannot be undone. The erasure has finished when `GET` no longer finds the device.")
  @Produces(MediaType.WILDCARD)
  @APIResponse(responseCode = "202", description = "Disabled, and being erased")
  public Response erase(@BeanParam DeviceCall call, @BeanParam Preconditions preconditions) {
    Precondition precondition = preconditions.onSettings();
    MailboxAddress device = call.address();
    return writes.run(
        call.facts().with(precondition),
        new ErasureRequest(true),
        AuthorizationCheck.on(device, Capability.DEVICE_ERASE),
        () -> {
          erasures.eraseDevice(call.caller(), device, precondition);
          return Responses.ACCEPTED;
        });
  }
}
