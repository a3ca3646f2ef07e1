package io.restante.web.topic.group;

import io.restante.access.ratelimit.RateLimit;
import io.restante.error.ValidationFailedException;
import io.restante.queue.ReceiveRequest;
import io.restante.queue.Settlement;
import io.restante.topic.GroupAddress;
import io.restante.topic.group.GroupService;
import io.restante.web.call.GroupCall;
import io.restante.web.error.OpenApiRefusals;
import io.restante.web.queue.ReceiveBody;
import io.restante.web.queue.ReceiveLanesResource;
import io.restante.web.queue.Receives;
import io.restante.web.queue.SettleResource;
import io.restante.web.queue.SettleView;
import io.restante.web.request.BodyLimit;
import io.restante.web.request.Limited;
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
import java.util.concurrent.CompletionStage;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.extensions.Extension;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** The route by which consumers of a group lease events. */
@Path("/v1/domains/{domain}/topics/{topic}/groups/{group}/receive")
@ApplicationScoped
@Produces(MediaType.APPLICATION_JSON)
@Consumes(MediaType.APPLICATION_JSON)
@Tag(name = "Consumer groups")
public class GroupReceiveResource {
  @Inject private GroupService groups;
  @Inject private Receives receives;

  /**
   * The request of a consumer for events. All fields are optional.
   *
   * @param ack the tokens of earlier deliveries to acknowledge first, up to 100
   */
  @Schema(name = "ReceiveEventsRequest")
  public record Receive(
      List<String> ack,
      String requestId,
      Integer maxEvents,
      Integer maxBytes,
      Integer leaseSeconds,
      Integer waitSeconds,
      Boolean complete)
      implements Receives.Body {
    private ReceiveRequest toRequest() {
      if (maxEvents != null && (maxEvents < 1 || maxEvents > ReceiveRequest.MAX_MESSAGES)) {
        throw new ValidationFailedException(
            "maxEvents", "must be 1 to " + ReceiveRequest.MAX_MESSAGES);
      }
      return ReceiveBody.request(requestId, maxEvents, maxBytes, leaseSeconds)
          .withComplete(Boolean.TRUE.equals(complete));
    }
  }

  @POST
  @BodyLimit(SettleResource.LIMIT)
  @Limited(RateLimit.READ)
  @Extension(
      name = OpenApiRefusals.ALSO,
      value =
          "DISPATCH_PAUSED HISTORY_UNAVAILABLE CONFLICT STALE_LEASE LEASE_EXPIRED STORAGE_DAMAGED")
  @Operation(
      operationId = "receiveEvents",
      summary = "Receive events",
      description =
          "Leases the next events to the caller. If there are none, the request waits up to"
              + " `waitSeconds`. Acknowledges the deliveries in `ack` first. Safe to repeat with a"
              + " `requestId`, which returns the same deliveries. An `Idempotency-Key` is refused.")
  @APIResponse(
      responseCode = "200",
      description = "The deliveries, and the results of the acknowledgements",
      content = @Content(schema = @Schema(implementation = EventDeliveryView.Received.class)))
  public CompletionStage<Response> receive(@BeanParam GroupCall call, Receive body) {
    ReceiveLanesResource.requireNoKey(call.facts());
    GroupAddress group = call.address();
    ReceiveRequest request = body.toRequest();
    return receives.run(
        call,
        body,
        (acks, replay) -> groups.settle(call.caller(), group, Settlement.ACK, acks, replay),
        (wait, client) -> groups.receive(call.caller(), group, request, wait, client),
        GroupReceiveResource::received);
  }

  private static EventDeliveryView.Received received(
      List<SettleView.Item> acks, GroupService.Deliveries deliveries) {
    return new EventDeliveryView.Received(
        acks,
        deliveries.page().deliveries().stream().map(EventDeliveryView::of).toList(),
        deliveries.pageToken(),
        deliveries.page().neededBytes(),
        deliveries.page().leaseSeconds());
  }
}
