package io.restante.client.request;

import io.restante.client.http.Request;
import io.restante.client.json.JsonObject;
import io.restante.queue.DeliverySettlement;
import io.restante.queue.MessageState;
import io.restante.queue.QueueAddress;
import io.restante.queue.ReceiveRequest;
import io.restante.queue.Settlement;
import io.restante.topic.GroupAddress;
import java.time.Duration;
import java.util.List;
import java.util.Locale;

/** The requests that receive and settle. Queues and consumer groups have the same ones. */
public final class DeliveryRoutes {
  private final ResourcePath path;
  private final String limitField;

  private DeliveryRoutes(ResourcePath path, String limitField) {
    this.path = path;
    this.limitField = limitField;
  }

  public static DeliveryRoutes of(QueueAddress queue) {
    return new DeliveryRoutes(ResourcePath.path(queue), "maxMessages");
  }

  public static DeliveryRoutes of(GroupAddress group) {
    return new DeliveryRoutes(ResourcePath.path(group), "maxEvents");
  }

  /** Returns a receive that first acknowledges the deliveries with these tokens. */
  public Request receive(ReceiveRequest request, Duration wait, List<String> acks) {
    return path.post("/receive")
        .withRequestId()
        .waiting(wait)
        .body(
            JsonObject.of("requestId", request.requestId())
                .with(limitField, request.maxMessages())
                .with("maxBytes", request.maxBytes())
                .with("leaseSeconds", request.lease().toSeconds())
                .with("waitSeconds", wait.toSeconds())
                .with("ack", acks.isEmpty() ? null : acks));
  }

  public Request settle(Settlement settlement, List<DeliverySettlement> deliveries) {
    return path.post("/deliveries/" + settlement.name().toLowerCase(Locale.ROOT))
        .body(
            JsonObject.of(
                "items", deliveries.stream().map(delivery -> item(settlement, delivery)).toList()));
  }

  public static List<ItemResult<MessageState>> settled(JsonObject answer) {
    return answer.objects("items", ItemResult::ofSettlement);
  }

  private static JsonObject item(Settlement settlement, DeliverySettlement delivery) {
    JsonObject item = JsonObject.of("token", delivery.token());
    return switch (settlement) {
      case ACK, RELEASE -> item;
      case NACK -> item.with("reason", delivery.reason()).with("final", delivery.isFinal());
      case RENEW ->
          item.with("leaseSeconds", delivery.lease() == null ? null : delivery.lease().toSeconds());
    };
  }
}
