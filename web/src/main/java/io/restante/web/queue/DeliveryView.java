package io.restante.web.queue;

import io.restante.error.RestanteException;
import io.restante.queue.Delivery;
import io.restante.queue.DeliveryPage;
import io.restante.queue.VerifiedSender;
import io.restante.web.error.Problem;
import io.restante.web.json.ProtectedParts;
import io.restante.web.json.RawJson;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/**
 * A message that is leased to a consumer.
 *
 * @param payload the payload as it was sent
 * @param token the token that settles this delivery
 * @param fence a number that is higher than in every earlier delivery of the queue
 */
@Schema(name = "Delivery")
public record DeliveryView(
    String messageId,
    @Schema(implementation = Object.class) RawJson payload,
    String contentType,
    Map<String, String> headers,
    String orderingKey,
    Integer priority,
    String fairnessKey,
    String token,
    long fence,
    int attempt,
    Instant leaseUntil,
    int generation,
    ProtectedParts redacted,
    String verifiedSender,
    String verifiedDevice) {
  public static DeliveryView of(Delivery delivery) {
    VerifiedSender sender = delivery.verifiedSender();
    return new DeliveryView(
        delivery.messageId(),
        new RawJson(delivery.payload()),
        delivery.contentType(),
        delivery.headers(),
        delivery.orderingKey(),
        delivery.subqueue().priorityUnlessPlain(),
        delivery.subqueue().fairnessKey(),
        delivery.token(),
        delivery.fence(),
        delivery.attempt(),
        delivery.leaseUntil(),
        delivery.generation(),
        ProtectedParts.of(delivery.redacted()),
        sender == null ? null : sender.principalId(),
        sender == null ? null : sender.device());
  }

  static List<DeliveryView> of(List<Delivery> deliveries) {
    return deliveries.stream().map(DeliveryView::of).toList();
  }

  /**
   * The deliveries of a receive.
   *
   * @param acks the results of the acknowledgements, in the order of the request. Absent if the
   *     request had none
   * @param neededBytes the size of the next message, if it is larger than {@code maxBytes}
   * @param leaseSeconds the length of the leases, if the default was shortened
   * @param cursor for the next request with the same selector
   */
  @Schema(name = "ReceivedMessages")
  public record Received(
      List<SettleView.Item> acks,
      List<DeliveryView> deliveries,
      Integer neededBytes,
      Integer leaseSeconds,
      String cursor) {}

  /** The outcome of a lane. */
  @Schema(name = "LaneOutcome")
  public enum Outcome {
    /** The receive is committed. The lane may have no deliveries. */
    COMMITTED,
    /** The receive was refused, and nothing was leased. */
    REJECTED,
    /** Messages may have been leased. Repeat the request with the same request ids to get them. */
    UNKNOWN,
    /** The outcome of an earlier lane is unknown, or the client has disconnected. */
    NOT_ATTEMPTED
  }

  /** The result for one queue. */
  @Schema(name = "LaneResult")
  public record Lane(
      String queue,
      Outcome outcome,
      List<DeliveryView> deliveries,
      Integer neededBytes,
      Integer leaseSeconds,
      Problem problem) {
    static Lane committed(String queue, DeliveryPage<Delivery> page) {
      return new Lane(
          queue,
          Outcome.COMMITTED,
          of(page.deliveries()),
          page.neededBytes(),
          page.leaseSeconds(),
          null);
    }

    static Lane failed(String queue, Outcome outcome, RestanteException why, String requestId) {
      return new Lane(queue, outcome, null, null, null, Problem.of(why, requestId));
    }

    static Lane notAttempted(String queue) {
      return new Lane(queue, Outcome.NOT_ATTEMPTED, null, null, null, null);
    }
  }

  /** The results for all queues, in the order of the request. */
  @Schema(name = "LaneResults")
  public record Lanes(List<Lane> lanes) {}
}
