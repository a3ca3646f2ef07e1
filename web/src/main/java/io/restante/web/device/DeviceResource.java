package io.restante.web.device;

import io.restante.access.service.DevicePrincipals;
import io.restante.engine.pipeline.RequestDecision;
import io.restante.mailbox.EnrolmentReceipt;
import io.restante.mailbox.device.DeviceEnrolment;
import io.restante.mailbox.device.DeviceService;
import io.restante.platform.precondition.Precondition;
import io.restante.web.call.DeviceCall;
import io.restante.web.error.OpenApiRefusals;
import io.restante.web.idempotency.Responses;
import io.restante.web.idempotency.Writes;
import io.restante.web.request.Preconditions;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.extensions.Extension;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** Routes for one device. */
@Path("/v1/domains/{domain}/devices/{device}")
@ApplicationScoped
@Produces(MediaType.APPLICATION_JSON)
@Consumes(MediaType.APPLICATION_JSON)
@Tag(name = "Devices")
public class DeviceResource {

  @Inject private DeviceService devices;
  @Inject private DevicePrincipals principals;
  @Inject private Writes writes;

  @PUT
  @Extension(name = OpenApiRefusals.ALSO, value = "CONFLICT RECOVERY_REQUIRED")
  @Operation(
      operationId = "enrolDevice",
      summary = "Enrol a device",
      description =
          "Creates a mailbox, and a principal that receives from it. If the device exists, an absent"
              + " field keeps its value. No later response shows the token, not even a replay.")
  @APIResponse(
      responseCode = "200",
      description = "The device was enrolled before",
      content = @Content(schema = @Schema(implementation = DeviceView.class)))
  @APIResponse(
      responseCode = "201",
      description = "Enrolled",
      content = @Content(schema = @Schema(implementation = DeviceView.class)))
  public Response enrol(
      @BeanParam DeviceCall call, @BeanParam Preconditions preconditions, DeviceRequest request) {
    Precondition precondition = preconditions.onSettings();
    DeviceEnrolment enrolment = request.toEnrolment(call.address(), precondition);
    return writes.runShownOnce(
        call.facts().with(precondition),
        request,
        (access, caller) -> principals.authorize(caller, enrolment.access()),
        () -> {
          EnrolmentReceipt receipt =
              devices.enrol(call.caller(), List.of(RequestDecision.of(enrolment))).get(0).require();
          int status = DeviceView.status(receipt);
          return new Writes.ShownOnce(
              Responses.json(status, DeviceView.of(receipt, false)),
              Responses.json(status, DeviceView.of(receipt, true)));
        });
  }

  @GET
  @Operation(operationId = "getDevice", summary = "Show a device and its mailbox")
  public DeviceView get(@BeanParam DeviceCall call) {
    return DeviceView.of(devices.get(call.caller(), call.address()));
  }
}
