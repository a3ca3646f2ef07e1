package io.restante.client.request;

import static io.restante.client.request.ResourcePath.path;

import io.restante.access.Protection;
import io.restante.client.http.Request;
import io.restante.client.http.Transport;
import io.restante.client.json.JsonObject;
import io.restante.client.mapper.PayloadMapper;
import io.restante.topic.EventPage;
import io.restante.topic.EventQuery;
import io.restante.topic.OutgoingEvent;
import io.restante.topic.PublishReceipt;
import io.restante.topic.PublishedEvent;
import io.restante.topic.TopicAddress;
import io.restante.topic.TopicSettings;
import io.restante.topic.TopicState;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;

/**
 * The requests for topics. Each method whose name ends in {@code Async} does the same as its
 * blocking form.
 */
public final class TopicRequests {

  private final Transport transport;
  private final PayloadMapper mapper;

  public TopicRequests(Transport transport) {
    this(transport, PayloadMapper.none());
  }

  public TopicRequests(Transport transport, PayloadMapper mapper) {
    this.transport = transport;
    this.mapper = mapper;
  }

  /** Sends one event. If the topic has it already, the receipt says {@code duplicate}. */
  public PublishReceipt publish(OutgoingEvent event) {
    return transport.send(single(event), ItemJson::publishReceipt);
  }

  /**
   * Publishes an object as JSON, written by the mapper of the client.
   *
   * @param key null for none
   */
  public PublishReceipt publish(
      TopicAddress topic, String eventId, String type, String key, Object payload) {
    return publish(OutgoingEvent.of(topic, eventId, type, key, mapper.write(payload)));
  }

  public CompletableFuture<PublishReceipt> publishAsync(OutgoingEvent event) {
    return transport.sendAsync(single(event), ItemJson::publishReceipt);
  }

  /** Sends up to 100 events of one domain. Each is stored or refused by itself. */
  public List<ItemResult<PublishReceipt>> publish(List<OutgoingEvent> events) {
    return events.isEmpty()
        ? List.of()
        : transport.send(batch(events, null), ItemResult.ofBatch(ItemJson::publishReceipt));
  }

  /** Sends a batch. If an item is refused, the later ones for its topic are refused too. */
  public List<ItemResult<PublishReceipt>> publishInOrder(List<OutgoingEvent> events) {
    return events.isEmpty()
        ? List.of()
        : transport.send(batch(events, true), ItemResult.ofBatch(ItemJson::publishReceipt));
  }

  public CompletableFuture<List<ItemResult<PublishReceipt>>> publishAsync(
      List<OutgoingEvent> events) {
    return events.isEmpty()
        ? CompletableFuture.completedFuture(List.of())
        : transport.sendAsync(batch(events, null), ItemResult.ofBatch(ItemJson::publishReceipt));
  }

  /**
   * Returns a page of events. If there are none, waits for up to {@code wait}, which is at most 25
   * seconds.
   */
  public EventPage read(TopicAddress topic, EventQuery query, Duration wait) {
    JsonObject page =
        transport
            .send(
                readRequest(topic, query, wait)
                    .query("after", query.after())
                    .query("from", query.from()))
            .body();
    // If the filter excludes a whole page, only the cursor knows how far the server has read.
    while (page.flag("hasMore") && page.objects("events").isEmpty()) {
      page =
          transport
              .send(
                  readRequest(topic, query, Duration.ZERO).query("cursor", page.text("nextCursor")))
              .body();
    }
    return eventPage(page);
  }

  /**
   * Passes a stream of events to a handler on this thread, until the handler returns false or the
   * stream ends. Unlike {@code client.reader(topic)}, it does not reconnect.
   *
   * @param query has only {@code after}, {@code type} and {@code key}. Its limit is ignored
   * @return the query with which another stream continues
   */
  public EventQuery stream(
      TopicAddress topic, EventQuery query, Predicate<PublishedEvent> handler) {
    if (query.from() != null || query.expectedGeneration() != null) {
      throw new IllegalArgumentException(
          "A stream has neither from nor expectedGeneration. Use read instead.");
    }
    Request request =
        path(topic)
            .below("/stream")
            .get()
            .query("after", query.after())
            .query("type", query.type())
            .query("key", query.key());
    return transport.stream(request, data -> handler.test(ItemJson.event(data)))
        .map(id -> query.continueAfter(Long.parseLong(id)))
        .orElse(query);
  }

  /** Returns the event at a position. */
  public Optional<PublishedEvent> findEvent(TopicAddress topic, long position) {
    return transport.find(path(topic).below("/events/{}", position).get(), ItemJson::event);
  }

  /** Creates a topic with the default settings. If it exists, nothing changes. */
  public TopicState put(TopicAddress topic) {
    return put(topic, JsonObject.EMPTY);
  }

  /** Creates or changes a topic, with all its settings. */
  public TopicState put(TopicAddress topic, TopicSettings settings) {
    return put(topic, SettingsJson.json(settings));
  }

  /** Creates or changes a topic. A setting that is absent keeps its value. */
  public TopicState put(TopicAddress topic, JsonObject settings) {
    return transport.send(path(topic).put(settings), StateJson::topic);
  }

  /** Sets the protected fields and headers of a topic. {@link Protection#NONE} removes them. */
  public TopicState protect(TopicAddress topic, Protection protection) {
    return put(topic, ItemJson.settings(protection));
  }

  /** Returns the settings and counters of a topic. */
  public Optional<TopicState> find(TopicAddress topic) {
    return transport.find(path(topic).get(), StateJson::topic);
  }

  /**
   * Lists the topics that the caller may read. Parameters: {@code prefix}, {@code state}, {@code
   * sort}.
   */
  public Listing<TopicState> list(String domain) {
    return Listing.of(transport, path("/domains/{}/topics", domain), "topics", StateJson::topic);
  }

  /** Deletes a topic. If it has events, this needs {@code force}. */
  public void delete(TopicAddress topic, boolean force) {
    transport.send(path(topic).delete().query("force", force));
  }

  /** Pauses a topic, so that it accepts and delivers no events. */
  public TopicState pause(TopicAddress topic) {
    return transport.send(path(topic).post("/pause"), StateJson::topic);
  }

  /** Resumes a paused topic. */
  public TopicState resume(TopicAddress topic) {
    return transport.send(path(topic).post("/resume"), StateJson::topic);
  }

  /**
   * Removes the oldest events. Fields: {@code through}, {@code expectedGeneration}, {@code
   * upToNeeded}, {@code force}.
   */
  public JsonObject purge(TopicAddress topic, JsonObject fields) {
    return transport.send(path(topic).post("/purge").body(fields)).body();
  }

  /**
   * Lists the last removed event of each key. With {@code where("withRetained", true)}, the list
   * continues with the retained events, and has the state of all keys.
   */
  public Listing<PublishedEvent> latest(TopicAddress topic) {
    return Listing.of(transport, path(topic).below("/latest"), "events", ItemJson::event);
  }

  /** Deletes the last removed event of a key. */
  public void deleteLatest(TopicAddress topic, String key) {
    transport.send(path(topic).below("/latest/{}", key).delete());
  }

  private static Request readRequest(TopicAddress topic, EventQuery query, Duration wait) {
    return path(topic)
        .below("/events")
        .get()
        .query("type", query.type())
        .query("key", query.key())
        .query("limit", query.limit())
        .query("expectedGeneration", query.expectedGeneration())
        .query("waitSeconds", wait.toSeconds())
        .waiting(wait);
  }

  private static EventPage eventPage(JsonObject json) {
    List<PublishedEvent> events = json.objects("events", ItemJson::event);
    boolean hasMore = json.flag("hasMore");
    long last = json.number("lastPosition");
    return new EventPage(
        events,
        hasMore ? events.get(events.size() - 1).position() : last,
        hasMore,
        json.number("firstPosition"),
        last,
        json.number("generation"));
  }

  private static Request single(OutgoingEvent event) {
    return path(event.topic()).post("/events").body(ItemJson.content(event));
  }

  private static Request batch(List<OutgoingEvent> events, Boolean ordered) {
    String domain = ItemJson.domainOf(events.stream().map(event -> event.topic().domain()));
    return Request.post("/domains/{}/events", domain)
        .body(
            JsonObject.of("ordered", ordered)
                .with("items", events.stream().map(ItemJson::item).toList()));
  }
}
