package io.restante.web.queue;

import io.restante.access.ratelimit.RateLimit;
import io.restante.engine.command.ConsumerIdleState;
import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import io.restante.error.ValidationFailedException;
import io.restante.queue.Delivery;
import io.restante.queue.DeliveryPage;
import io.restante.queue.message.ReceivedPage;
import io.restante.queue.service.QueueService;
import io.restante.web.call.Call;
import io.restante.web.error.ProblemMapper;
import io.restante.web.request.Authentication;
import io.restante.web.request.Limited;
import io.restante.web.request.RequestFacts;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/**
 * The route that leases messages of several queues, one after the other. Each lane has its own
 * commit and its own outcome. No lane waits for messages.
 */
@Path("/v1/domains/{domain}/receive")
@ApplicationScoped
@Produces(MediaType.APPLICATION_JSON)
@Consumes(MediaType.APPLICATION_JSON)
@Tag(name = "Messages")
public class ReceiveLanesResource {
  @Inject private QueueService queues;
  @Inject private Receives receives;
  @Inject private Authentication authentication;

  @POST
  @Limited(RateLimit.READ)
  @Operation(
      operationId = "receiveFromQueues",
      summary = "Receive messages of up to eight queues",
      description =
          "The response has the outcome of each lane, in the order of the request. Each lane needs"
              + " a `requestId`, which makes it safe to repeat. An `Idempotency-Key` is refused.")
  public CompletionStage<DeliveryView.Lanes> receive(
      @BeanParam Call call, ReceiveLanesRequest request) {
    requireNoKey(call.facts());
    Lanes lanes = new Lanes(call.facts(), request.toAsked(call.domain()), receives.client(call));
    Runnable access = authentication.accessCheck(call.http());
    return next(lanes, List.of())
        .thenApply(
            outcomes -> {
              if (hasWaitedWithMessages(outcomes.lanes())) {
                access.run();
              }
              return outcomes;
            });
  }

  /** Each lane checks its caller, but its messages then wait for the later lanes. */
  private static boolean hasWaitedWithMessages(List<DeliveryView.Lane> lanes) {
    return lanes.stream()
        .limit(Math.max(0, lanes.size() - 1))
        .anyMatch(lane -> lane.deliveries() != null && !lane.deliveries().isEmpty());
  }

  /**
   * Refuses an idempotency key. It would return a stored answer, whose leases may have expired. A
   * retry with the same request id checks them again.
   */
  public static void requireNoKey(RequestFacts facts) {
    if (facts.idempotencyKey().isPresent()) {
      throw new ValidationFailedException(
          "Idempotency-Key", "must be absent; use requestId instead");
    }
  }

  /** The lanes of a request, and its client. */
  private record Lanes(
      RequestFacts facts, List<ReceiveLanesRequest.Asked> asked, Receives.Client client) {}

  /**
   * Receives the next lane. If the outcome of a lane is unknown, or the client has disconnected,
   * the remaining lanes are not attempted. Nor are they after a large message, because they could
   * wait for the memory that this request holds.
   */
  private CompletionStage<DeliveryView.Lanes> next(Lanes lanes, List<DeliveryView.Lane> done) {
    if (done.size() == lanes.asked().size()) {
      return CompletableFuture.completedStage(new DeliveryView.Lanes(done));
    }
    if (isOver(done)
        || lanes.client().holdsMemory()
        || (!done.isEmpty() && !lanes.client().isThere())) {
      return next(lanes, with(done, DeliveryView.Lane.notAttempted(name(lanes, done))));
    }
    ReceiveLanesRequest.Asked lane = lanes.asked().get(done.size());
    return receive(lanes, lane)
        .handle((deliveries, failure) -> outcome(lanes.facts(), lane, deliveries, failure))
        .thenCompose(outcome -> next(lanes, with(done, outcome)));
  }

  private static boolean isOver(List<DeliveryView.Lane> done) {
    return done.stream()
        .map(DeliveryView.Lane::outcome)
        .anyMatch(
            outcome ->
                outcome == DeliveryView.Outcome.UNKNOWN
                    || outcome == DeliveryView.Outcome.NOT_ATTEMPTED);
  }

  private static String name(Lanes lanes, List<DeliveryView.Lane> done) {
    return lanes.asked().get(done.size()).queue().queue();
  }

  private static List<DeliveryView.Lane> with(
      List<DeliveryView.Lane> done, DeliveryView.Lane outcome) {
    List<DeliveryView.Lane> lanes = new ArrayList<>(done);
    lanes.add(outcome);
    return lanes;
  }

  /**
   * Receives one lane. An immediate failure becomes a failed stage, so that it is an outcome like
   * any other.
   */
  private CompletionStage<DeliveryPage<Delivery>> receive(
      Lanes lanes, ReceiveLanesRequest.Asked lane) {
    try {
      return queues
          .receive(
              lanes.facts().caller(),
              lane.queue(),
              lane.request(),
              Duration.ZERO,
              lanes.client(),
              ConsumerIdleState.NONE)
          .thenApply(ReceivedPage::deliveries);
    } catch (RuntimeException failure) {
      return CompletableFuture.failedStage(failure);
    }
  }

  /**
   * Returns the outcome of a lane. It is unknown after an internal error, because messages may have
   * been leased.
   */
  private static DeliveryView.Lane outcome(
      RequestFacts facts,
      ReceiveLanesRequest.Asked lane,
      DeliveryPage<Delivery> deliveries,
      Throwable failure) {
    String queue = lane.queue().queue();
    if (failure == null) {
      return DeliveryView.Lane.committed(queue, deliveries);
    }
    RestanteException refusal = ProblemMapper.refusal(failure, facts.requestId());
    boolean unknown =
        refusal.code() == ErrorCode.UNKNOWN_OUTCOME || refusal.code() == ErrorCode.INTERNAL;
    return DeliveryView.Lane.failed(
        queue,
        unknown ? DeliveryView.Outcome.UNKNOWN : DeliveryView.Outcome.REJECTED,
        refusal,
        facts.requestId());
  }
}
