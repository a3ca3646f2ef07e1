package io.restante.test.group;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.restante.test.fixture.Lease;
import io.restante.test.fixture.RestLeases;
import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.Reply;
import io.restante.test.harness.RestClient;
import io.restante.test.topic.RestTopic;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** A consumer group that one caller uses over REST. Immutable. */
public final class RestGroup extends RestLeases<RestGroup, RestGroup.Delivery> {

  private final RestTopic topic;

  private RestGroup(RestClient caller, RestTopic topic, String name) {
    super(caller, topic.domain(), name);
    this.topic = topic;
  }

  /** Creates a group with these settings. Its caller is that of the topic. */
  public static RestGroup of(RestTopic topic, Map<String, ?> settings) {
    RestGroup group = named(topic, TestDomain.unique("group"));
    group.put(settings).expect(201);
    return group;
  }

  /** Returns a group, which may not exist. Its caller is that of the topic. */
  public static RestGroup named(RestTopic topic, String name) {
    return new RestGroup(topic.caller(), topic, name);
  }

  /** Returns the same group for another caller. The caller of its topic stays. */
  @Override
  public RestGroup as(RestClient other) {
    return new RestGroup(other, topic, name);
  }

  public RestTopic topic() {
    return topic;
  }

  @Override
  public String resource() {
    return topic.resource() + "/groups/" + name;
  }

  /** Publishes events with small payloads to the topic. */
  public void publish(String... eventIds) {
    topic.publishAll(List.of(eventIds));
  }

  /** Publishes events whose keys are the first letters of their ids. */
  public void publishWithKeys(String... eventIds) {
    List<Map<String, Object>> items =
        Arrays.stream(eventIds)
            .map(id -> topic.item(id, Map.of("key", id.substring(0, 1))))
            .toList();
    for (int from = 0; from < items.size(); from += 100) {
      assertThat(
              RestTopic.statuses(
                  topic.publishBatch(items.subList(from, Math.min(items.size(), from + 100)))))
          .containsOnly(201);
    }
  }

  /** Delivers finished events again. The fields select them. */
  public Reply replay(Map<String, ?> fields) {
    return caller.post(path() + "/replay", fields);
  }

  /** Reads the state of an event in this group. */
  public Reply event(long position) {
    return caller.get(path() + "/events/" + position);
  }

  /** Returns why the group delivers nothing, or a missing node. */
  public JsonNode idle() {
    return get().expect(200).json().path("idle");
  }

  /** Returns the groups of the topic whose counters do not match their rows. */
  public JsonNode check() {
    return caller
        .post("/admin/check", Map.of("domain", topic.domain(), "groupPattern", topic.name()))
        .expect(200)
        .json()
        .required("inconsistent");
  }

  public boolean isPaused() {
    return get().expect(200).json().path("paused").asBoolean();
  }

  public Reply delete() {
    return caller.delete(path());
  }

  /** Moves the group to another place, which has the form of {@code start}. */
  public Reply seek(Object to) {
    return caller.post(
        path() + "/seek", Map.of("to", to, "expectedGeneration", counter("generation")));
  }

  /**
   * Starts a receive that waits for an event. It also acknowledges the delivery. Returns when this
   * is committed, because the request then waits.
   */
  public CompletableFuture<Reply> ackAndWait(Delivery last) {
    long unfinished = counter("unfinished");
    CompletableFuture<Reply> waiting =
        receiveAsync(Map.of("ack", List.of(last.token()), "waitSeconds", 25));
    await().atMost(Duration.ofSeconds(20)).until(() -> counter("unfinished") < unfinished);
    return waiting;
  }

  /** Leases at most this many events for 30 seconds. */
  public List<Delivery> lease(int maxEvents) {
    return deliveries(receive(Map.of("maxEvents", maxEvents)));
  }

  /** Leases at most this many events and acknowledges them. Returns their ids. */
  public List<String> consume(int maxEvents) {
    List<Delivery> deliveries = lease(maxEvents);
    if (!deliveries.isEmpty()) {
      List<String> results = results(settle("ack", deliveries.toArray(Delivery[]::new)));
      if (results.stream().anyMatch(result -> !result.equals("ACKED"))) {
        throw new AssertionError("Not acknowledged: " + results);
      }
    }
    return ids(deliveries);
  }

  @Override
  public List<Delivery> deliveriesOf(Reply reply) {
    return deliveries(reply);
  }

  /** Returns the deliveries of an answer. */
  public static List<Delivery> deliveries(Reply reply) {
    List<Delivery> deliveries = new ArrayList<>();
    reply.expect(200).json().path("deliveries").forEach(json -> deliveries.add(Delivery.of(json)));
    return deliveries;
  }

  /** Returns the ids of the delivered events. */
  public static List<String> ids(List<Delivery> deliveries) {
    return deliveries.stream().map(Delivery::eventId).toList();
  }

  /** Lists dead letters. The query may be empty. */
  public Reply deadLetters(String query) {
    return caller.get(path() + "/dead-letters?" + query);
  }

  /** Returns dead letters to the group. The fields select them. */
  public Reply redrive(Map<String, ?> fields) {
    return caller.post(path() + "/dead-letters/redrive", fields);
  }

  /** Finishes dead letters. The fields select them. */
  public Reply discard(Map<String, ?> fields) {
    return caller.post(path() + "/dead-letters/discard", fields);
  }

  /** An event that a consumer has received. */
  public record Delivery(
      long position, String eventId, String token, long fence, int attempt, String leaseUntil)
      implements Lease {

    @Override
    public String id() {
      return eventId;
    }

    static Delivery of(JsonNode json) {
      return new Delivery(
          json.path("position").asLong(),
          json.path("eventId").asText(),
          json.path("token").asText(),
          json.path("fence").asLong(),
          json.path("attempt").asInt(),
          json.path("leaseUntil").asText());
    }
  }
}
