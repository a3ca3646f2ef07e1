package io.restante.web.device;

import io.restante.access.Capability;
import io.restante.mailbox.MailboxAddress;
import io.restante.mailbox.erasure.ErasureService;
import io.restante.web.call.Call;
import io.restante.web.device.DeviceErasureRequest.Result;
import io.restante.web.device.DeviceErasureRequest.Results;
import io.restante.web.error.OpenApiRefusals;
import io.restante.web.idempotency.Responses;
import io.restante.web.idempotency.Writes;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Set;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.extensions.Extension;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** The route that erases several devices. */
@Path("/v1/domains/{domain}/device-erasures")
@ApplicationScoped
@Produces(MediaType.APPLICATION_JSON)
@Consumes(MediaType.APPLICATION_JSON)
@Tag(name = "Devices")
public class DeviceBatchErasureResource {
  @Inject private ErasureService erasures;
  @Inject private Writes writes;

  @POST
  @Extension(name = OpenApiRefusals.ALSO, value = "CONFLICT")
  @Operation(
      operationId = "eraseDevices",
      summary = "Erase up to 100 devices with their mailboxes",
      description =
          "This cannot be undone, and needs `device:erase` on each name. An erasure has finished"
              + " when `GET` no longer finds its device.")
  @APIResponse(
      responseCode = "200",
      description = "The result for each name",
      content = @Content(schema = @Schema(implementation = Results.class)))
  public Response erase(@BeanParam Call call, DeviceErasureRequest request) {
    List<MailboxAddress> devices = request.devicesIn(call.domain());
    return writes.run(
        call.facts(),
        request,
        (access, caller) ->
            devices.forEach(device -> access.require(caller, Capability.DEVICE_ERASE, device)),
        () -> {
          Set<MailboxAddress> found = erasures.eraseDevices(call.caller(), devices);
          List<Result> items =
              devices.stream().map(each -> new Result(found.contains(each) ? 202 : 404)).toList();
          return Responses.json(200, new Results(items));
        });
  }
}
