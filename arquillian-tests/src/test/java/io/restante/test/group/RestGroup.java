package io.restante.test.group;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.restante.test.harness.Reply;
import io.restante.test.harness.RestClient;
import io.restante.test.mailbox.MailboxFixture;
import io.restante.test.mailbox.TestPrincipal;
import io.restante.test.topic.RestTopic;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** A consumer group that one caller uses over REST. Immutable. */
public final class RestGroup {

  private final RestClient caller;
  private final RestTopic topic;
  private final String name;

  private RestGroup(RestClient caller, RestTopic topic, String name) {
    this.caller = caller;
    this.topic = topic;
    this.name = name;
  }

  /** Creates a group with these settings. Its caller is that of the topic. */
  public static RestGroup of(RestTopic topic, Map<String, ?> settings) {
    RestGroup group = named(topic, MailboxFixture.unique("group"));
    group.put(settings).expect(201);
    return group;
  }

  /** Returns a group, which may not exist. Its caller is that of the topic. */
  public static RestGroup named(RestTopic topic, String name) {
    return new RestGroup(topic.caller(), topic, name);
  }

  /** Returns the same group for another caller. The caller of its topic stays. */
  public RestGroup as(RestClient other) {
    return new RestGroup(other, topic, name);
  }

  public RestGroup as(TestPrincipal principal) {
    return as(principal.client());
  }

  public RestTopic topic() {
    return topic;
  }

  public String name() {
    return name;
  }

  public RestClient caller() {
    return caller;
  }

  /** Returns {@code /domains/…/topics/…/groups/…}. */
  public String path() {
    return topic.path() + "/groups/" + name;
  }

  /** Returns the group as grants name it: {@code topics/…/groups/…}. */
  public String resource() {
    return "topics/" + topic.name() + "/groups/" + name;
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

  /** Creates or changes the group. */
  public Reply put(Map<String, ?> settings) {
    return caller.put(path(), settings);
  }

  /** Reads the settings and the counters. */
  public Reply get() {
    return caller.get(path());
  }

  /** Returns a counter, or -1 if the answer lacks it. */
  public long counter(String field) {
    return get().expect(200).json().path(field).asLong(-1);
  }

  public boolean isPaused() {
    return get().expect(200).json().path("paused").asBoolean();
  }

  public Reply delete() {
    return caller.delete(path());
  }

  public Reply pause() {
    return caller.post(path() + "/pause", null);
  }

  public Reply resume() {
    return caller.post(path() + "/resume", null);
  }

  /** Moves the group to another place, which has the form of {@code start}. */
  public Reply seek(Object to) {
    return caller.post(
        path() + "/seek", Map.of("to", to, "expectedGeneration", counter("generation")));
  }

  /** Leases events. The fields are those of the request. */
  public Reply receive(Map<String, ?> fields) {
    return caller.post(path() + "/receive", fields);
  }

  /** Leases events, without waiting for the answer. */
  public CompletableFuture<Reply> receiveAsync(Map<String, ?> fields) {
    return caller.sendAsync("POST", path() + "/receive", fields);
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

  /** Leases one event for 30 seconds. Fails if there is none. */
  public Delivery take() {
    return take(Map.of());
  }

  /** Leases one event. Fails unless the answer has exactly one. */
  public Delivery take(Map<String, ?> fields) {
    Reply reply = receive(fields);
    List<Delivery> deliveries = deliveries(reply);
    if (deliveries.size() != 1) {
      throw new AssertionError("Expected one delivery but " + reply);
    }
    return deliveries.get(0);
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

  /** Returns the results of the tokens that a receive acknowledged, also if it was refused. */
  public static List<String> acks(Reply reply) {
    return reply.json().path("acks").findValuesAsText("result");
  }

  /** Settles deliveries by {@code ack}, {@code nack}, {@code renew} or {@code release}. */
  public Reply settle(String how, Delivery... deliveries) {
    return settle(how, Arrays.stream(deliveries).map(Delivery::token).toList(), Map.of());
  }

  /** Settles deliveries. The fields are added to each item of the request. */
  public Reply settle(String how, List<String> tokens, Map<String, ?> fields) {
    List<Map<String, Object>> items = new ArrayList<>();
    for (String token : tokens) {
      Map<String, Object> item = new LinkedHashMap<>(fields);
      item.put("token", token);
      items.add(item);
    }
    return caller.post(path() + "/deliveries/" + how, Map.of("items", items));
  }

  /** Settles one delivery. Returns the new state of its event, or an error code. */
  public String result(String how, Delivery delivery) {
    return result(how, delivery, Map.of());
  }

  /** Settles one delivery, with these fields in the item of the request. */
  public String result(String how, Delivery delivery, Map<String, ?> fields) {
    return results(settle(how, List.of(delivery.token()), fields)).get(0);
  }

  /** Returns the results of a settlement: new states or error codes. */
  public static List<String> results(Reply reply) {
    List<String> results = new ArrayList<>();
    reply.expect(200).json().path("items").forEach(i -> results.add(i.path("result").asText()));
    return results;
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
      long position, String eventId, String token, long fence, int attempt, String leaseUntil) {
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
