package io.restante.client.request;

import static io.restante.client.request.ResourcePath.path;

import io.restante.client.http.Transport;
import io.restante.client.json.JsonObject;
import io.restante.queue.DeliveryPage;
import io.restante.queue.DeliverySettlement;
import io.restante.queue.MessageState;
import io.restante.queue.ReceiveRequest;
import io.restante.queue.Settlement;
import io.restante.topic.EventDelivery;
import io.restante.topic.EventStatus;
import io.restante.topic.GroupAddress;
import io.restante.topic.GroupSettings;
import io.restante.topic.GroupStart;
import io.restante.topic.GroupState;
import io.restante.topic.TopicAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * The requests for consumer groups of topics. Each method whose name ends in {@code Async} does the
 * same as its blocking form.
 */
public final class GroupRequests {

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

  /** Receives as {@link #receive} does. The result also says if the next event is too large. */
  public DeliveryPage<EventDelivery> receivePage(
      GroupAddress group, ReceiveRequest request, Duration wait) {
    return transport.send(
        DeliveryRoutes.of(group).receive(request, wait, List.of()),
        answer -> DeliveryRoutes.page(answer, ItemJson::eventDelivery));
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

  /** Creates a group with the default settings. If it exists, nothing changes. */
  public GroupState put(GroupAddress group) {
    return put(group, JsonObject.EMPTY);
  }

  /** Creates or changes a group, with all its settings. */
  public GroupState put(GroupAddress group, GroupSettings settings) {
    return put(group, SettingsJson.json(settings));
  }

  /** Creates a group that starts at a place in its topic. */
  public GroupState put(GroupAddress group, GroupSettings settings, GroupStart start) {
    return put(group, SettingsJson.json(settings).with("start", SettingsJson.place(start)));
  }

  /** Creates or changes a group. A setting that is absent keeps its value. */
  public GroupState put(GroupAddress group, JsonObject settings) {
    return transport.send(path(group).put(settings), StateJson::group);
  }

  /** Returns the settings and counters of a group. */
  public Optional<GroupState> find(GroupAddress group) {
    return transport.find(path(group).get(), StateJson::group);
  }

  /** Pauses a group, so that it delivers no events. */
  public GroupState pause(GroupAddress group) {
    return transport.send(path(group).post("/pause"), StateJson::group);
  }

  /** Resumes a paused group. */
  public GroupState resume(GroupAddress group) {
    return transport.send(path(group).post("/resume"), StateJson::group);
  }

  /**
   * Lists the groups that the caller manages. Parameters: {@code prefix}, {@code state}, {@code
   * sort}.
   */
  public Listing<GroupState> list(TopicAddress topic) {
    return Listing.of(transport, path(topic).below("/groups"), "groups", StateJson::group);
  }

  /** Deletes a group with its dead letters. */
  public void delete(GroupAddress group) {
    transport.send(path(group).delete());
  }

  /** Moves a group to another place. Without {@code resume}, the group is paused afterwards. */
  public GroupState seek(
      GroupAddress group, GroupStart to, long expectedGeneration, boolean resume) {
    return transport.send(
        path(group)
            .post("/seek")
            .body(
                JsonObject.of("to", SettingsJson.place(to))
                    .with("expectedGeneration", expectedGeneration)
                    .with("resume", resume)),
        StateJson::group);
  }

  /**
   * Delivers finished events again. Fields: {@code positions}; or {@code key}, {@code after},
   * {@code through}.
   */
  public JsonObject replay(GroupAddress group, JsonObject selection) {
    return transport.send(path(group).post("/replay").body(selection)).body();
  }

  /** Returns the state of an event in a group. */
  public Optional<EventStatus> findEvent(GroupAddress group, long position) {
    return transport.find(path(group).below("/events/{}", position).get(), StateJson::eventStatus);
  }

  /** Lists the dead letters of a group. */
  public Listing<JsonObject> deadLetters(GroupAddress group) {
    return Listing.of(
        transport, path(group).below("/dead-letters"), "deadLetters", Function.identity());
  }

  /** Redrives dead letters. Fields: {@code positions}; or {@code max} and {@code reason}. */
  public JsonObject redrive(GroupAddress group, JsonObject selection) {
    return transport.send(path(group).post("/dead-letters/redrive").body(selection)).body();
  }

  /** Discards dead letters. Fields: as for {@link #redrive}. */
  public JsonObject discard(GroupAddress group, JsonObject selection) {
    return transport.send(path(group).post("/dead-letters/discard").body(selection)).body();
  }

  /**
   * Pushes the events of a group to an HTTP endpoint. Fields: {@code url}, {@code body}, {@code
   * timeoutSeconds}, {@code concurrency}, {@code newSecret}. Only the answer that creates the
   * {@code secret} has it.
   */
  public JsonObject putPush(GroupAddress group, JsonObject settings) {
    return transport.send(path(group).below("/push").put(settings)).body();
  }

  /** Returns the settings and the state of a push. */
  public Optional<JsonObject> findPush(GroupAddress group) {
    return transport.find(path(group).below("/push").get(), Function.identity());
  }

  /** Stops pushing the events of a group. */
  public void deletePush(GroupAddress group) {
    transport.send(path(group).below("/push").delete());
  }

  /**
   * Returns the {@code consumers} on all nodes, their {@code waitingReceives}, and {@code
   * lastReceiveAt}.
   */
  public JsonObject consumers(GroupAddress group) {
    return transport.send(path(group).below("/consumers").get()).body();
  }
}
