package io.restante.test.topic;

import com.fasterxml.jackson.databind.JsonNode;
import io.restante.test.fixture.RestPausable;
import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.Reply;
import io.restante.test.harness.RestClient;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** A topic that one caller uses over REST. Immutable. */
public final class RestTopic extends RestPausable<RestTopic> {

  /** The bytes of an event with a text as payload, besides its letters. */
  private static final int FRAME = 6;

  private RestTopic(RestClient caller, String domain, String name) {
    super(caller, domain, name);
  }

  /** Creates a topic with these settings. The caller is the administrator. */
  public static RestTopic in(TestDomain domain, Map<String, ?> settings) {
    RestTopic topic = named(domain, TestDomain.unique("topic"));
    topic.put(settings).expect(201);
    return topic;
  }

  /** Creates a topic whose first event is removed, and kept as the latest one of a key. */
  public static RestTopic withLatest(TestDomain domain, String key) {
    RestTopic topic = in(domain, Map.of("latestPerKey", true));
    topic.publish("latest", Map.of("key", key)).expect(201);
    topic.purge(1).expect(200);
    return topic;
  }

  /** Returns a topic, which may not exist. The caller is the administrator. */
  public static RestTopic named(TestDomain domain, String name) {
    return new RestTopic(domain.admin(), domain.domain(), name);
  }

  @Override
  public RestTopic as(RestClient other) {
    return new RestTopic(other, domain, name);
  }

  @Override
  public String resource() {
    return "topics/" + name;
  }

  /** Publishes an event with a small payload. */
  public Reply publish(String eventId) {
    return publish(eventId, Map.of());
  }

  /** Publishes an event with more fields. They may replace the type and the payload. */
  public Reply publish(String eventId, Map<String, ?> fields) {
    return caller.post(path() + "/events", event(eventId, fields));
  }

  /** Publishes an event whose size is exactly this number of bytes. It is at least 6. */
  public Reply publishBytes(String eventId, int bytes) {
    return publish(eventId, Map.of("payload", payloadOf(bytes)));
  }

  /** Returns the payload of an event that has this size. */
  public static String payloadOf(int bytes) {
    return "x".repeat(bytes - FRAME);
  }

  /** Returns the size of an event with this text as payload. */
  static int bytesOf(String payload) {
    return payload.length() + FRAME;
  }

  /** Returns an event for the body of a request. */
  public static Map<String, Object> event(String eventId, Map<String, ?> fields) {
    Map<String, Object> body = new LinkedHashMap<>();
    body.put("eventId", eventId);
    body.put("type", "item.added");
    body.put("payload", Map.of("of", eventId));
    body.putAll(fields);
    return body;
  }

  /** Returns an event of this topic for the body of a batch. */
  public Map<String, Object> item(String eventId, Map<String, ?> fields) {
    Map<String, Object> item = event(eventId, fields);
    item.put("topic", name);
    return item;
  }

  /** Publishes events to any topics of the domain in one request. */
  public Reply publishBatch(List<Map<String, Object>> items) {
    return caller.post("/domains/" + domain + "/events", Map.of("items", items));
  }

  /** Publishes events with small payloads, 100 in a request. Fails if one of them is refused. */
  public void publishAll(List<String> eventIds) {
    for (int from = 0; from < eventIds.size(); from += 100) {
      List<Map<String, Object>> items =
          eventIds.subList(from, Math.min(eventIds.size(), from + 100)).stream()
              .map(id -> item(id, Map.of()))
              .toList();
      Reply reply = publishBatch(items);
      if (statuses(reply).stream().anyMatch(status -> status != 201)) {
        throw new AssertionError("An event was refused: " + reply);
      }
    }
  }

  /** Returns the status of each event of a batch. */
  public static List<Integer> statuses(Reply reply) {
    List<Integer> statuses = new ArrayList<>();
    reply.expect(200).json().path("items").forEach(i -> statuses.add(i.path("status").asInt()));
    return statuses;
  }

  /** Reads a page. The query may be empty. */
  public Reply read(String query) {
    return caller.get(path() + "/events?" + query);
  }

  /** Reads a page without waiting for the answer. */
  public CompletableFuture<Reply> readAsync(String query) {
    return caller.sendAsync("GET", path() + "/events?" + query, null);
  }

  /** Reads a single event. */
  public Reply read(long position) {
    return caller.get(path() + "/events/" + position);
  }

  /** Reads all events from the first retained one on, in pages of this size. */
  public List<JsonNode> readAll(int limit) {
    List<JsonNode> all = new ArrayList<>();
    JsonNode page = read("limit=" + limit).expect(200).json();
    page.path("events").forEach(all::add);
    while (page.path("hasMore").asBoolean()) {
      String cursor = page.path("nextCursor").asText();
      page = read("limit=" + limit + "&cursor=" + cursor).expect(200).json();
      page.path("events").forEach(all::add);
    }
    return all;
  }

  /** Returns the ids of the events on a page. */
  public static List<String> ids(Reply page) {
    List<String> ids = new ArrayList<>();
    page.expect(200).json().path("events").forEach(e -> ids.add(e.path("eventId").asText()));
    return ids;
  }

  /** Removes the events up to a position. */
  public Reply purge(long through) {
    return purge(Map.of("through", through));
  }

  public Reply purge(Map<String, ?> fields) {
    return caller.post(path() + "/purge", fields);
  }

  /** Reads a page of the latest events of keys. The query may be empty. */
  public Reply latest(String query) {
    return caller.get(path() + "/latest?" + query);
  }

  public Reply deleteLatest(String key) {
    return caller.delete(path() + "/latest/" + key);
  }
}
