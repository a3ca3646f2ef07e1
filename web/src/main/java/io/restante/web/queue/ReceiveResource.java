package io.restante.web.queue;

import io.restante.queue.Delivery;
import io.restante.queue.DeliveryPage;
import io.restante.queue.QueueAddress;
import io.restante.queue.ReceiveRequest;
import io.restante.queue.Settlement;
import io.restante.queue.service.QueueService;
import io.restante.ratelimit.RateLimit;
import io.restante.web.error.OpenApiRefusals;
import io.restante.web.error.Problem;
import io.restante.web.error.ProblemMapper;
import io.restante.web.request.Authentication;
import io.restante.web.request.BodyLimit;
import io.restante.web.request.ClientPresence;
import io.restante.web.request.Limited;
import io.restante.web.request.RequestFacts;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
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
  @Inject private Settlements settlements;
  @Inject private Authentication authentication;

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
              + " `requestId`, which returns the same deliveries. An `Idempotency-Key` is refused.")
  @APIResponse(
      responseCode = "200",
      description = "The deliveries, and the results of the acknowledgements",
      content = @Content(schema = @Schema(implementation = DeliveryView.Received.class)))
  public CompletionStage<Response> receive(
      @PathParam("domain") String domain,
      @PathParam("queue") String queue,
      ReceiveBody body,
      @Context HttpServletRequest http) {
    RequestFacts facts = RequestFacts.of(http);
    ReceiveLanesResource.requireNoKey(facts);
    QueueAddress address = new QueueAddress(domain, queue);
    ReceiveRequest request = body.toRequest();
    Duration wait = body.longestWait();
    List<String> tokens = body.tokens();
    if (tokens.isEmpty()) {
      return queues
          .receive(facts.caller(), address, request, wait, client(wait, http))
          .thenApply(deliveries -> received(body.ack() == null ? null : List.of(), deliveries));
    }
    // Both commands enter the lane of the queue one after the other, so they share a transaction.
    CompletionStage<List<SettleView.Item>> acks =
        settlements.run(
            facts,
            tokens,
            body.requestId(),
            (settled, replay) ->
                queues.settle(facts.caller(), address, Settlement.ACK, settled, replay));
    return queues
        .receive(facts.caller(), address, request, wait, client(wait, http))
        .handle(
            (deliveries, failure) ->
                acks.thenApply(
                    items ->
                        failure == null
                            ? received(items, deliveries)
                            : refused(items, failure, facts)))
        .thenCompose(Function.identity());
  }

  private static Response received(List<SettleView.Item> acks, DeliveryPage<Delivery> page) {
    return Response.ok(
            new DeliveryView.Received(
                acks, DeliveryView.of(page.deliveries()), page.neededBytes(), page.leaseSeconds()))
        .build();
  }

  private static Response refused(
      List<SettleView.Item> acks, Throwable failure, RequestFacts facts) {
    Problem problem =
        Problem.of(ProblemMapper.refusal(failure, facts.requestId()), facts.requestId());
    return ProblemMapper.response(problem, new DeliveryView.Refused(acks, problem)).build();
  }

  private QueueService.Client client(Duration wait, HttpServletRequest http) {
    ClientPresence client = ClientPresence.current();
    String authorization = http.getHeader(HttpHeaders.AUTHORIZATION);
    return new QueueService.Client() {
      @Override
      public void authenticate() {
        if (!wait.isZero()) {
          authentication.caller(authorization);
        }
      }

      @Override
      public boolean isThere() {
        return client.isThere();
      }
    };
  }
}
