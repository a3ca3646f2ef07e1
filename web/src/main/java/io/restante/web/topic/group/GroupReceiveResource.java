package io.restante.web.topic.group;

import io.restante.error.ValidationFailedException;
import io.restante.queue.ReceiveRequest;
import io.restante.queue.Settlement;
import io.restante.ratelimit.RateLimit;
import io.restante.topic.GroupAddress;
import io.restante.topic.group.GroupService;
import io.restante.web.error.OpenApiRefusals;
import io.restante.web.error.Problem;
import io.restante.web.error.ProblemMapper;
import io.restante.web.queue.ReceiveLanesResource;
import io.restante.web.queue.SettleResource;
import io.restante.web.queue.SettleView;
import io.restante.web.queue.Settlements;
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
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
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
  private static final int LONGEST_WAIT = 25;
  private static final int MAX_ACKS = 100;

  @Inject private GroupService groups;
  @Inject private Settlements settlements;
  @Inject private Authentication authentication;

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
      Integer waitSeconds) {
    private ReceiveRequest toRequest() {
      if (maxEvents != null && (maxEvents < 1 || maxEvents > ReceiveRequest.MAX_MESSAGES)) {
        throw new ValidationFailedException(
            "maxEvents", "must be 1 to " + ReceiveRequest.MAX_MESSAGES);
      }
      if (waitSeconds != null && (waitSeconds < 0 || waitSeconds > LONGEST_WAIT)) {
        throw new ValidationFailedException("waitSeconds", "must be 0 to " + LONGEST_WAIT);
      }
      if (ack != null && ack.size() > MAX_ACKS) {
        throw new ValidationFailedException("ack", "must have at most " + MAX_ACKS + " tokens");
      }
      return new ReceiveRequest(
          requestId,
          maxEvents == null ? 1 : maxEvents,
          maxBytes == null ? ReceiveRequest.DEFAULT_BYTES : maxBytes,
          leaseSeconds == null ? null : Duration.ofSeconds(leaseSeconds));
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
  public CompletionStage<Response> receive(
      @PathParam("domain") String domain,
      @PathParam("topic") String topic,
      @PathParam("group") String group,
      Receive body,
      @Context HttpServletRequest http) {
    RequestFacts facts = RequestFacts.of(http);
    ReceiveLanesResource.requireNoKey(facts);
    GroupAddress address = GroupResource.address(domain, topic, group);
    ReceiveRequest request = body.toRequest();
    // Both commands enter the lane of the group one after the other, so they share a transaction.
    CompletionStage<List<SettleView.Item>> acks =
        body.ack() == null || body.ack().isEmpty()
            ? CompletableFuture.completedStage(body.ack() == null ? null : List.of())
            : settlements.run(
                facts,
                body.ack(),
                body.requestId(),
                (settled, replay) ->
                    groups.settle(facts.caller(), address, Settlement.ACK, settled, replay));
    return receive(facts, address, request, body, http)
        .handle(
            (deliveries, failure) ->
                acks.thenApply(
                    items ->
                        failure == null
                            ? received(items, deliveries)
                            : refused(items, failure, facts)))
        .thenCompose(Function.identity());
  }

  private CompletionStage<GroupService.Deliveries> receive(
      RequestFacts facts,
      GroupAddress address,
      ReceiveRequest request,
      Receive body,
      HttpServletRequest http) {
    Duration wait = Duration.ofSeconds(body.waitSeconds() == null ? 0 : body.waitSeconds());
    String authorization = http.getHeader(HttpHeaders.AUTHORIZATION);
    return groups.receive(
        facts.caller(),
        address,
        request,
        wait,
        ClientPresence.current()::isThere,
        () -> {
          if (!wait.isZero()) {
            authentication.caller(authorization);
          }
        });
  }

  private static Response received(List<SettleView.Item> acks, GroupService.Deliveries deliveries) {
    return Response.ok(
            new EventDeliveryView.Received(
                acks,
                deliveries.page().deliveries().stream().map(EventDeliveryView::of).toList(),
                deliveries.pageToken(),
                deliveries.page().neededBytes(),
                deliveries.page().leaseSeconds()))
        .build();
  }

  private static Response refused(
      List<SettleView.Item> acks, Throwable failure, RequestFacts facts) {
    Problem problem =
        Problem.of(ProblemMapper.refusal(failure, facts.requestId()), facts.requestId());
    return ProblemMapper.response(problem, new EventDeliveryView.Refused(acks, problem)).build();
  }
}
