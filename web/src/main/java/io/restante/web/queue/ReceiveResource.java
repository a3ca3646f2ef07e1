package io.restante.web.queue;

import io.restante.access.ratelimit.RateLimit;
import io.restante.engine.command.ConsumerIdleState;
import io.restante.queue.QueueAddress;
import io.restante.queue.ReceiveRequest;
import io.restante.queue.Settlement;
import io.restante.queue.message.ReceivedPage;
import io.restante.queue.selection.SelectorReceiveService;
import io.restante.queue.service.QueueService;
import io.restante.web.call.QueueCall;
import io.restante.web.error.OpenApiRefusals;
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
import java.util.concurrent.CompletionStage;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.extensions.Extension;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** The route that leases messages of one queue. */
@Path("/v1/domains/{domain}/queues/{queue}/receive")
@ApplicationScoped
@Produces(MediaType.APPLICATION_JSON)
@Consumes(MediaType.APPLICATION_JSON)
@Tag(name = "Messages")
public class ReceiveResource {
  @Inject private QueueService queues;
  @Inject private SelectorReceiveService selected;
  @Inject private Receives receives;

  @POST
  @BodyLimit(SettleResource.LIMIT)
  @Limited(RateLimit.READ)
  @Extension(
      name = OpenApiRefusals.ALSO,
      value = "DISPATCH_PAUSED CONFLICT STALE_LEASE LEASE_EXPIRED STORAGE_DAMAGED")
  @Operation(
      operationId = "receiveMessages",
      summary = "Receive messages",
      description =
          "Leases the next messages to the caller. If the queue has none, the request waits up to"
              + " `waitSeconds`. Acknowledges the deliveries in `ack` first. Safe to repeat with a"
              + " `requestId`, which returns the same deliveries. An `Idempotency-Key` is refused."
              + " With a `selector`, send the `cursor` of each response in the next request.")
  @APIResponse(
      responseCode = "200",
      description = "The deliveries, and the results of the acknowledgements",
      content = @Content(schema = @Schema(implementation = DeliveryView.Received.class)))
  public CompletionStage<Response> receive(@BeanParam QueueCall call, ReceiveBody body) {
    ReceiveLanesResource.requireNoKey(call.facts());
    QueueAddress queue = call.address();
    ReceiveRequest request = body.toRequest();
    return receives.run(
        call,
        body,
        (acks, replay) ->
            queues.settle(
                call.caller(), queue, Settlement.ACK, acks, replay, ConsumerIdleState.NONE),
        (wait, client) ->
            request.selector() == null
                ? queues
                    .receive(call.caller(), queue, request, wait, client, ConsumerIdleState.NONE)
                    .thenApply(ReceivedPage::deliveries)
                : selected.receive(call.caller(), queue, request, wait, client),
        (acks, page) ->
            new DeliveryView.Received(
                acks,
                DeliveryView.of(page.deliveries()),
                page.neededBytes(),
                page.leaseSeconds(),
                page.cursor()));
  }
}
