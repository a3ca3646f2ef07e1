package io.restante.web.device;

import io.restante.access.Caller;
import io.restante.access.service.DevicePrincipals;
import io.restante.engine.pipeline.RequestDecision;
import io.restante.error.ValidationFailedException;
import io.restante.mailbox.EnrolmentReceipt;
import io.restante.mailbox.device.DeviceEnrolment;
import io.restante.mailbox.device.DeviceService;
import io.restante.platform.database.TransactionRetry;
import io.restante.web.call.Call;
import io.restante.web.error.OpenApiRefusals;
import io.restante.web.error.Problem;
import io.restante.web.idempotency.Responses;
import io.restante.web.idempotency.Writes;
import io.restante.web.request.BodyLimit;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.ArrayList;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.extensions.Extension;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** The route that enrols several devices. */
@Path("/v1/domains/{domain}/devices")
@ApplicationScoped
@Produces(MediaType.APPLICATION_JSON)
@Consumes(MediaType.APPLICATION_JSON)
@Tag(name = "Devices")
public class DeviceBatchResource {

  /** Enough for 100 devices with 100 patterns of the greatest length. */
  private static final int BATCH_LIMIT = 2 << 20;

  @Inject private DeviceService devices;
  @Inject private DevicePrincipals principals;
  @Inject private Writes writes;
  @Inject private TransactionRetry retry;

  @POST
  @Extension(name = OpenApiRefusals.ALSO, value = "RECOVERY_REQUIRED")
  @BodyLimit(BATCH_LIMIT)
  @Operation(
      operationId = "enrolDevices",
      summary = "Enrol up to 100 devices",
      description =
          "Each item is accepted or refused by itself. The response has the result for each item in"
              + " the order of the request, with the status of a single enrolment.")
  @APIResponse(
      responseCode = "200",
      description = "The result for each device",
      content = @Content(schema = @Schema(implementation = DeviceView.Batch.class)))
  public Response enrolBatch(@BeanParam Call call, DeviceBatchRequest request) {
    List<RequestDecision<DeviceEnrolment>> items =
        request.toEnrolments(call.domain()).stream()
            .map(item -> item.then(enrolment -> authorized(call.caller(), enrolment)))
            .toList();
    if (items.stream().anyMatch(DeviceBatchResource::lacksGrant)) {
      // A caller that has lost a grant gets no stored answer, and one that gains it can retry.
      List<RequestDecision<EnrolmentReceipt>> outcome =
          retry.call(() -> devices.enrol(call.caller(), items));
      return Response.ok(view(call, request, outcome, false)).build();
    }
    return writes.runShownOnce(
        call.facts(),
        request,
        (access, caller) -> {},
        () -> {
          List<RequestDecision<EnrolmentReceipt>> outcome = devices.enrol(call.caller(), items);
          return new Writes.ShownOnce(
              Responses.json(200, view(call, request, outcome, false)),
              Responses.json(200, view(call, request, outcome, true)));
        });
  }

  private static boolean lacksGrant(RequestDecision<DeviceEnrolment> item) {
    return item.refusal() != null && !(item.refusal() instanceof ValidationFailedException);
  }

  private DeviceEnrolment authorized(Caller caller, DeviceEnrolment enrolment) {
    principals.authorize(caller, enrolment.access());
    return enrolment;
  }

  private static DeviceView.Batch view(
      Call call,
      DeviceBatchRequest request,
      List<RequestDecision<EnrolmentReceipt>> outcome,
      boolean isReplay) {
    List<DeviceView.Item> results = new ArrayList<>();
    for (RequestDecision<EnrolmentReceipt> decision : outcome) {
      String name = request.name(results.size());
      if (decision.refusal() == null) {
        DeviceView device = DeviceView.of(decision.result(), isReplay);
        results.add(new DeviceView.Item(DeviceView.status(decision.result()), name, device, null));
      } else {
        Problem problem = Problem.of(decision.refusal(), call.facts().requestId());
        results.add(new DeviceView.Item(problem.status(), name, null, problem));
      }
    }
    return new DeviceView.Batch(results);
  }
}
