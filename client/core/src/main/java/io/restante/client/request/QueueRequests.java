package io.restante.client.request;

import static io.restante.client.request.ResourcePath.path;

import io.restante.access.Protection;
import io.restante.client.http.Request;
import io.restante.client.http.Transport;
import io.restante.client.json.JsonObject;
import io.restante.client.mapper.PayloadMapper;
import io.restante.queue.Delivery;
import io.restante.queue.DeliveryPage;
import io.restante.queue.DeliverySettlement;
import io.restante.queue.EnqueueReceipt;
import io.restante.queue.MessageState;
import io.restante.queue.OutgoingMessage;
import io.restante.queue.QueueAddress;
import io.restante.queue.QueuePolicy;
import io.restante.queue.QueueState;
import io.restante.queue.ReceiveRequest;
import io.restante.queue.Settlement;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * The requests for queues. Each method whose name ends in {@code Async} does the same as its
 * blocking form.
 */
public final class QueueRequests {

  private final Transport transport;
  private final PayloadMapper mapper;

  public QueueRequests(Transport transport) {
    this(transport, PayloadMapper.none());
  }

  public QueueRequests(Transport transport, PayloadMapper mapper) {
    this.transport = transport;
    this.mapper = mapper;
  }

  /** Sends one message. If the queue has it already, the receipt says {@code duplicate}. */
  public EnqueueReceipt enqueue(OutgoingMessage message) {
    return transport.send(single(message), ItemJson::enqueueReceipt);
  }

  /** Sends an object as JSON, written by the mapper of the client. */
  public EnqueueReceipt enqueue(QueueAddress queue, String messageId, Object payload) {
    return enqueue(OutgoingMessage.of(queue, messageId, mapper.write(payload)));
  }

  public CompletableFuture<EnqueueReceipt> enqueueAsync(OutgoingMessage message) {
    return transport.sendAsync(single(message), ItemJson::enqueueReceipt);
  }

  /** Sends up to 100 messages of one domain. Each is stored or refused by itself. */
  public List<ItemResult<EnqueueReceipt>> enqueue(List<OutgoingMessage> messages) {
    return messages.isEmpty()
        ? List.of()
        : transport.send(batch(messages, null), ItemResult.ofBatch(ItemJson::enqueueReceipt));
  }

  /** Sends a batch. If an item is refused, the later ones for its queue are refused too. */
  public List<ItemResult<EnqueueReceipt>> enqueueInOrder(List<OutgoingMessage> messages) {
    return messages.isEmpty()
        ? List.of()
        : transport.send(batch(messages, true), ItemResult.ofBatch(ItemJson::enqueueReceipt));
  }

  public CompletableFuture<List<ItemResult<EnqueueReceipt>>> enqueueAsync(
      List<OutgoingMessage> messages) {
    return messages.isEmpty()
        ? CompletableFuture.completedFuture(List.of())
        : transport.sendAsync(batch(messages, null), ItemResult.ofBatch(ItemJson::enqueueReceipt));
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

  /** Receives as {@link #receive} does. The result also says if the next message is too large. */
  public DeliveryPage<Delivery> receivePage(
      QueueAddress queue, ReceiveRequest request, Duration wait) {
    return transport.send(
        DeliveryRoutes.of(queue).receive(request, wait, List.of()),
        answer -> DeliveryRoutes.page(answer, ItemJson::delivery));
  }

  public CompletableFuture<List<Delivery>> receiveAsync(
      QueueAddress queue, ReceiveRequest request, Duration wait) {
    return transport.sendAsync(
        DeliveryRoutes.of(queue).receive(request, wait, List.of()),
        answer -> answer.objects("deliveries", ItemJson::delivery));
  }

  /** Receives from up to eight queues of one domain, without waiting. Each has its own result. */
  public Map<QueueAddress, ItemResult<List<Delivery>>> receive(
      Map<QueueAddress, ReceiveRequest> lanes) {
    LaneReceive receive = new LaneReceive(lanes, transport.newKey());
    return transport.send(receive.request(), receive::results);
  }

  public CompletableFuture<Map<QueueAddress, ItemResult<List<Delivery>>>> receiveAsync(
      Map<QueueAddress, ReceiveRequest> lanes) {
    LaneReceive receive = new LaneReceive(new LinkedHashMap<>(lanes), transport.newKey());
    return transport.sendAsync(receive.request(), receive::results);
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

  /** Creates a queue with the default settings. If it exists, nothing changes. */
  public QueueState put(QueueAddress queue) {
    return put(queue, JsonObject.EMPTY);
  }

  /** Creates or changes a queue, with all its settings. */
  public QueueState put(QueueAddress queue, QueuePolicy settings) {
    return put(queue, SettingsJson.json(settings));
  }

  /** Creates or changes a queue. A setting that is absent keeps its value. */
  public QueueState put(QueueAddress queue, JsonObject settings) {
    return transport.send(path(queue).put(settings), StateJson::queue);
  }

  /** Sets the protected fields and headers of a queue. {@link Protection#NONE} removes them. */
  public QueueState protect(QueueAddress queue, Protection protection) {
    return put(queue, ItemJson.settings(protection));
  }

  /** Returns the settings and counters of a queue. */
  public Optional<QueueState> find(QueueAddress queue) {
    return transport.find(path(queue).get(), StateJson::queue);
  }

  /**
   * Lists the queues that the caller may read. Parameters: {@code prefix}, {@code state}, {@code
   * sort}.
   */
  public Listing<QueueState> list(String domain) {
    return Listing.of(transport, path("/domains/{}/queues", domain), "queues", StateJson::queue);
  }

  /** Deletes a queue. If it has messages, this needs {@code force}. */
  public void delete(QueueAddress queue, boolean force) {
    transport.send(path(queue).delete().query("force", force));
  }

  /** Pauses a queue, so that it delivers no messages. */
  public QueueState pause(QueueAddress queue) {
    return transport.send(path(queue).post("/pause"), StateJson::queue);
  }

  /** Resumes a paused queue. */
  public QueueState resume(QueueAddress queue) {
    return transport.send(path(queue).post("/resume"), StateJson::queue);
  }

  /**
   * Returns {@code subqueues}, the 100 largest without the plain messages, and their {@code total}.
   */
  public JsonObject subqueues(QueueAddress queue) {
    return transport.send(path(queue).below("/subqueues").get()).body();
  }

  /** Lists the messages in the order in which they were sent. Parameter: {@code state}. */
  public Listing<JsonObject> messages(QueueAddress queue) {
    return Listing.of(transport, path(queue).below("/messages"), "messages", Function.identity());
  }

  /** Returns the state of a message, and why it is not delivered. */
  public Optional<JsonObject> findMessage(QueueAddress queue, String messageId) {
    return transport.find(message(queue, messageId).get(), Function.identity());
  }

  /**
   * Returns {@code payload}, {@code headers} and {@code redacted} of a message, without a lease.
   * Returns nothing if the message is finished.
   */
  public Optional<JsonObject> findPayload(QueueAddress queue, String messageId) {
    return transport.find(message(queue, messageId).below("/payload").get(), Function.identity());
  }

  /** Cancels a message. Fields: {@code expectedStateVersion}, {@code expectedGeneration}. */
  public JsonObject cancel(QueueAddress queue, String messageId, JsonObject fields) {
    return transport.send(message(queue, messageId).post("/cancel").body(fields)).body();
  }

  /** Parks a message that waits for room among the dead letters. Fields: as for {@link #cancel}. */
  public JsonObject park(QueueAddress queue, String messageId, JsonObject fields) {
    return transport.send(message(queue, messageId).post("/park").body(fields)).body();
  }

  /**
   * Redrives a dead letter. Fields: as for {@link #cancel}, {@code notBefore}, and {@code to} for
   * another queue or {@code toSource} for a copy in a dead-letter queue.
   */
  public JsonObject redrive(QueueAddress queue, String messageId, JsonObject fields) {
    return transport.send(message(queue, messageId).post("/redrive").body(fields)).body();
  }

  /**
   * Cancels the ready and scheduled messages that were sent before a time. If the answer says
   * {@code hasMore}, call again.
   */
  public JsonObject purge(QueueAddress queue, Instant before) {
    return transport.send(path(queue).post("/purge").body(JsonObject.of("before", before))).body();
  }

  /** Lists the dead letters in the order in which they were parked. */
  public Listing<JsonObject> deadLetters(QueueAddress queue) {
    return Listing.of(
        transport, path(queue).below("/dead-letters"), "deadLetters", Function.identity());
  }

  /**
   * Redrives dead letters in the background. Fields: {@code filter}, {@code max}, {@code
   * ratePerSecond}, {@code dryRun}, {@code to}, {@code toSource}, {@code includePending}.
   */
  public JsonObject startRedrive(QueueAddress queue, JsonObject fields) {
    return transport.send(path(queue).post("/dead-letters/redrive").body(fields)).body();
  }

  /** Returns the progress of a redrive. */
  public Optional<JsonObject> findRedrive(QueueAddress queue, String jobId) {
    return transport.find(
        path(queue).below("/dead-letters/redrive/{}", jobId).get(), Function.identity());
  }

  /** Returns the newest 100 redrives of a queue, newest first. */
  public List<JsonObject> redrives(QueueAddress queue) {
    return transport.send(
        path(queue).below("/dead-letters/redrive").get(), answer -> answer.objects("jobs"));
  }

  /** Stops a redrive. Redriven messages stay redriven. */
  public void stopRedrive(QueueAddress queue, String jobId) {
    transport.send(path(queue).below("/dead-letters/redrive/{}", jobId).delete());
  }

  /** Lists the forwards of a domain. Parameter: {@code prefix}. */
  public Listing<JsonObject> forwards(String domain) {
    return Listing.of(
        transport, path("/domains/{}/forwards", domain), "forwards", Function.identity());
  }

  /**
   * Forwards the messages of a queue to another one. Fields: {@code peer}, {@code domain}, {@code
   * queue}, {@code prefix}.
   */
  public JsonObject putForward(QueueAddress queue, JsonObject target) {
    return transport.send(path(queue).below("/forward").put(target)).body();
  }

  /** Returns the target and the state of a forward. */
  public Optional<JsonObject> findForward(QueueAddress queue) {
    return transport.find(path(queue).below("/forward").get(), Function.identity());
  }

  /** Stops forwarding the messages of a queue. */
  public void deleteForward(QueueAddress queue) {
    transport.send(path(queue).below("/forward").delete());
  }

  /**
   * Pushes the messages of a queue to an HTTP endpoint. Fields: {@code url}, {@code body}, {@code
   * timeoutSeconds}, {@code concurrency}, {@code newSecret}, {@code headers}. Only the answer that
   * creates the {@code secret} has it.
   */
  public JsonObject putPush(QueueAddress queue, JsonObject settings) {
    return transport.send(path(queue).below("/push").put(settings)).body();
  }

  /** Returns the settings and the state of a push. */
  public Optional<JsonObject> findPush(QueueAddress queue) {
    return transport.find(path(queue).below("/push").get(), Function.identity());
  }

  /** Stops pushing the messages of a queue. */
  public void deletePush(QueueAddress queue) {
    transport.send(path(queue).below("/push").delete());
  }

  /** Returns the first 100 pushes of the queues and groups of a domain. */
  public List<JsonObject> pushes(String domain) {
    return transport.send(
        path("/domains/{}/pushes", domain).get(), answer -> answer.objects("pushes"));
  }

  private static ResourcePath message(QueueAddress queue, String messageId) {
    return path(queue).below("/messages/{}", messageId);
  }

  private static Request single(OutgoingMessage message) {
    return path(message.queue()).post("/messages").body(ItemJson.content(message));
  }

  private static Request batch(List<OutgoingMessage> messages, Boolean ordered) {
    String domain = ItemJson.domainOf(messages.stream().map(message -> message.queue().domain()));
    return Request.post("/domains/{}/messages", domain)
        .body(
            JsonObject.of("ordered", ordered)
                .with("items", messages.stream().map(ItemJson::item).toList()));
  }

  /**
   * Returns the {@code consumers} on all nodes, their {@code waitingReceives}, and {@code
   * lastReceiveAt}.
   */
  public JsonObject consumers(QueueAddress queue) {
    return transport.send(path(queue).below("/consumers").get()).body();
  }
}
