package io.restante.client.request;

import io.restante.client.http.Transport;
import io.restante.queue.DeliverySettlement;
import io.restante.queue.MessageState;
import io.restante.queue.ReceiveRequest;
import io.restante.queue.Settlement;
import io.restante.topic.EventDelivery;
import io.restante.topic.GroupAddress;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * The requests for consumer groups of topics. Each method whose name ends in {@code Async} does the
 * same as its blocking form.
 */
public final class GroupRequests {
  static final String GROUP = TopicRequests.TOPIC + "/groups/{}";

  private final Transport transport;

  public GroupRequests(Transport transport) {
    this.transport = transport;
  }

  /**
   * Leases the next deliveries. If there are none, waits for up to {@code wait}, which is at most
   * 25 seconds.
   */
  public List<EventDelivery> receive(GroupAddress group, ReceiveRequest request, Duration wait) {
    return transport.send(
        DeliveryRoutes.of(group).receive(request, wait, List.of()),
        answer -> answer.objects("deliveries", ItemJson::eventDelivery));
  }

  public CompletableFuture<List<EventDelivery>> receiveAsync(
      GroupAddress group, ReceiveRequest request, Duration wait) {
    return transport.sendAsync(
        DeliveryRoutes.of(group).receive(request, wait, List.of()),
        answer -> answer.objects("deliveries", ItemJson::eventDelivery));
  }

  /** Acknowledges, nacks, renews or releases a delivery. Returns its new state. */
  public MessageState settle(
      GroupAddress group, Settlement settlement, DeliverySettlement delivery) {
    return transport.send(
        DeliveryRoutes.of(group).settle(settlement, List.of(delivery)),
        answer -> DeliveryRoutes.settled(answer).get(0).orThrow());
  }

  public CompletableFuture<MessageState> settleAsync(
      GroupAddress group, Settlement settlement, DeliverySettlement delivery) {
    return transport.sendAsync(
        DeliveryRoutes.of(group).settle(settlement, List.of(delivery)),
        answer -> DeliveryRoutes.settled(answer).get(0).orThrow());
  }

  /** Settles up to 100 deliveries. Each has its own result. */
  public List<ItemResult<MessageState>> settle(
      GroupAddress group, Settlement settlement, List<DeliverySettlement> deliveries) {
    return transport.send(
        DeliveryRoutes.of(group).settle(settlement, deliveries), DeliveryRoutes::settled);
  }

  public CompletableFuture<List<ItemResult<MessageState>>> settleAsync(
      GroupAddress group, Settlement settlement, List<DeliverySettlement> deliveries) {
    return transport.sendAsync(
        DeliveryRoutes.of(group).settle(settlement, deliveries), DeliveryRoutes::settled);
  }
}
