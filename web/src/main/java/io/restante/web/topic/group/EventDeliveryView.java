package io.restante.web.topic.group;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.restante.topic.EventDelivery;
import io.restante.web.queue.SettleView;
import io.restante.web.topic.EventView;
import java.time.Instant;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/**
 * An event that is leased to a consumer.
 *
 * @param token the token that settles this delivery
 * @param fence a number that is higher than in every earlier delivery of the group
 */
@Schema(name = "EventDelivery")
public record EventDeliveryView(
    @JsonUnwrapped EventView event, String token, long fence, int attempt, Instant leaseUntil) {
  public static EventDeliveryView of(EventDelivery delivery) {
    return new EventDeliveryView(
        EventView.of(delivery.event()),
        delivery.token(),
        delivery.fence(),
        delivery.attempt(),
        delivery.leaseUntil());
  }

  /**
   * The deliveries of a receive.
   *
   * @param acks the results of the acknowledgements, in the order of the request. Absent if the
   *     request had none
   * @param pageToken settles all deliveries at once. Absent if there are none
   * @param neededBytes the size of the next event, if it is larger than {@code maxBytes}
   * @param leaseSeconds the length of the leases, if the default was shortened
   */
  @Schema(name = "ReceivedEvents")
  public record Received(
      List<SettleView.Item> acks,
      List<EventDeliveryView> deliveries,
      String pageToken,
      Integer neededBytes,
      Integer leaseSeconds) {}
}
