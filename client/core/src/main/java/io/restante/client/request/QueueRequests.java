package io.restante.client.request;

import io.restante.client.http.Request;
import io.restante.client.http.Transport;
import io.restante.client.json.JsonObject;
import io.restante.queue.Delivery;
import io.restante.queue.DeliverySettlement;
import io.restante.queue.EnqueueReceipt;
import io.restante.queue.MessageState;
import io.restante.queue.OutgoingMessage;
import io.restante.queue.QueueAddress;
import io.restante.queue.ReceiveRequest;
import io.restante.queue.Settlement;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * The requests for queues. Each method whose name ends in {@code Async} does the same as its
 * blocking form.
 */
public final class QueueRequests {
  static final String QUEUE = "/domains/{}/queues/{}";

  private final Transport transport;

  public QueueRequests(Transport transport) {
    this.transport = transport;
  }

  /** Sends one message. If the queue has it already, the receipt says {@code duplicate}. */
  public EnqueueReceipt enqueue(OutgoingMessage message) {
    return transport.send(single(message), ItemJson::enqueueReceipt);
  }

  public CompletableFuture<EnqueueReceipt> enqueueAsync(OutgoingMessage message) {
    return transport.sendAsync(single(message), ItemJson::enqueueReceipt);
  }

  /** Sends up to 100 messages of one domain. Each is stored or refused by itself. */
  public List<ItemResult<EnqueueReceipt>> enqueue(List<OutgoingMessage> messages) {
    return transport.send(batch(messages), ItemResult.ofBatch(ItemJson::enqueueReceipt));
  }

  public CompletableFuture<List<ItemResult<EnqueueReceipt>>> enqueueAsync(
      List<OutgoingMessage> messages) {
    return transport.sendAsync(batch(messages), ItemResult.ofBatch(ItemJson::enqueueReceipt));
  }

  /**
   * Leases the next deliveries. If there are none, waits for up to {@code wait}, which is at most
   * 25 seconds.
   */
  public List<Delivery> receive(QueueAddress queue, ReceiveRequest request, Duration wait) {
    return transport.send(
        DeliveryRoutes.of(queue).receive(request, wait, List.of()),
        answer -> answer.objects("deliveries", ItemJson::delivery));
  }

  public CompletableFuture<List<Delivery>> receiveAsync(
      QueueAddress queue, ReceiveRequest request, Duration wait) {
    return transport.sendAsync(
        DeliveryRoutes.of(queue).receive(request, wait, List.of()),
        answer -> answer.objects("deliveries", ItemJson::delivery));
  }

  /** Acknowledges, nacks, renews or releases a delivery. Returns its new state. */
  public MessageState settle(
      QueueAddress queue, Settlement settlement, DeliverySettlement delivery) {
    return transport.send(
        DeliveryRoutes.of(queue).settle(settlement, List.of(delivery)),
        answer -> DeliveryRoutes.settled(answer).get(0).orThrow());
  }

  public CompletableFuture<MessageState> settleAsync(
      QueueAddress queue, Settlement settlement, DeliverySettlement delivery) {
    return transport.sendAsync(
        DeliveryRoutes.of(queue).settle(settlement, List.of(delivery)),
        answer -> DeliveryRoutes.settled(answer).get(0).orThrow());
  }

  /** Settles up to 100 deliveries. Each has its own result. */
  public List<ItemResult<MessageState>> settle(
      QueueAddress queue, Settlement settlement, List<DeliverySettlement> deliveries) {
    return transport.send(
        DeliveryRoutes.of(queue).settle(settlement, deliveries), DeliveryRoutes::settled);
  }

  public CompletableFuture<List<ItemResult<MessageState>>> settleAsync(
      QueueAddress queue, Settlement settlement, List<DeliverySettlement> deliveries) {
    return transport.sendAsync(
        DeliveryRoutes.of(queue).settle(settlement, deliveries), DeliveryRoutes::settled);
  }

  private static Request single(OutgoingMessage message) {
    return Request.post(QUEUE + "/messages", message.queue().domain(), message.queue().queue())
        .body(ItemJson.content(message));
  }

  private static Request batch(List<OutgoingMessage> messages) {
    String domain = ItemJson.domainOf(messages.stream().map(message -> message.queue().domain()));
    return Request.post("/domains/{}/messages", domain)
        .body(JsonObject.of("items", messages.stream().map(ItemJson::item).toList()));
  }
}
