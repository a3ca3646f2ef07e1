package io.restante.test.topic;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.restante.test.contract.OwnResources;
import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.Reply;
import io.restante.test.harness.TestServer;
import io.restante.test.request.Refusals;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The REST route that publishes one event: positions, valid events, duplicates and retries. */
@ExtendWith(OwnResources.class)
record PublishIT(TestDomain domain, RestTopic topic) {

  private static final ObjectMapper JSON = new ObjectMapper();

  /** An event with a value in each field that belongs to its content. */
  private static final Map<String, Object> FULL =
      Map.of(
          "type", "order.placed",
          "key", "customer-4",
          "payload", Map.of("item", "lamp"),
          "headers", Map.of("region", "eu"),
          "schemaVersion", 3,
          "occurredAt", "2026-11-30T11:59:00.000Z",
          "correlationId", "cart-9",
          "causationId", "click-1");

  @AfterEach
  void resetClock() {
    TestServer.resetClock();
  }

  @Test
  void eventsGetConsecutivePositions() {
    Reply first = topic.publish("e1").expect(201);

    assertThat(first.json().fieldNames())
        .toIterable()
        .containsExactlyInAnyOrder("duplicate", "eventId", "position", "publishedAt");
    assertThat(first.json().path("duplicate").asBoolean(true)).isFalse();
    assertThat(first.text("eventId")).isEqualTo("e1");
    assertThat(position(first)).isEqualTo(1);
    assertThat(position(topic.publish("e2").expect(201))).isEqualTo(2);
    assertThat(position(topic.publish("e3").expect(201))).isEqualTo(3);
    assertThat(topic.counter("lastPosition")).isEqualTo(3);
    assertThat(topic.counter("storedEvents")).isEqualTo(3);
    TopicRows.requireRight(topic);
  }

  @Test
  void aRepeatedEventMayBelongToAnotherTrace() {
    topic.publish("e1", Map.of("headers", Map.of("traceparent", "first"))).expect(201);

    topic
        .publish("e1", Map.of("headers", Map.of("traceparent", "2", "tracestate", "2")))
        .expect(200);
    topic.publish("e1").expect(200);
    topic.publish("e1", Map.of("headers", Map.of("traceparent", "first", "a", "b"))).expect(409);

    assertThat(topic.read(1).json().findValuesAsText("traceparent")).containsExactly("first");
  }

  @Test
  void eventIsReadWithAllItsFields() {
    Reply published = topic.publish("e1", FULL).expect(201);
    topic.publish("e2").expect(201);

    JsonNode full = topic.read(1).expect(200).json();
    JsonNode small = topic.read(2).expect(200).json();

    FULL.forEach(
        (field, value) ->
            assertThat(full.path(field)).as(field).isEqualTo(JSON.<JsonNode>valueToTree(value)));
    assertThat(full.path("eventId").asText()).isEqualTo("e1");
    assertThat(full.path("position").asLong()).isEqualTo(1);
    assertThat(full.path("publishedAt").asText()).isEqualTo(published.text("publishedAt"));
    assertThat(small.fieldNames())
        .toIterable()
        .containsExactlyInAnyOrder(
            "position",
            "sequence",
            "eventId",
            "type",
            "headers",
            "payload",
            "schemaVersion",
            "publishedAt");
    assertThat(small.path("schemaVersion").asInt()).isEqualTo(1);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{}",
        "[]",
        "null",
        "true",
        "\"\"",
        "\"ü\"",
        "-0.0",
        "1.10",
        "1e400",
        "123456789012345678901234567890",
        "{\"z\":1,\"a\":[1.0,2,{\"b\":null,\"a\":false}],\"\":\"\"}"
      })
  void payloadIsReadAsItWasSent(String payload) {
    publishText("e1", payload).expect(201);

    assertThat(topic.read(1).expect(200).text()).contains("\"payload\":" + payload + ",\"");
  }

  @Test
  void malformedEventIsRefusedAndUsesNoPosition() {
    Refusals.requireInvalid(without("eventId"), "eventId");
    Refusals.requireInvalid(without("type"), "type");
    Refusals.requireInvalid(without("payload"), "payload");
    Refusals.requireInvalid(topic.publish("not an id"), "eventId");
    for (String name : List.of("type", "key", "correlationId", "causationId")) {
      Refusals.requireInvalid(topic.publish("e1", Map.of(name, "a b")), name);
    }
    Refusals.requireInvalid(topic.publish("e1", Map.of("schemaVersion", 0)), "schemaVersion");
    Refusals.requireInvalid(topic.publish("e1", Map.of("headers", Map.of("a b", "1"))), "headers");
    assertThat(
            List.of(
                publishText("e1", "{\"a\":1,\"a\":2}"),
                topic.publish("e1", Map.of("schemaVersion", 1L << 31)),
                topic.publish("e1", Map.of("occurredAt", "yesterday")),
                topic.publish("e1", Map.of("expectedKeyPosition", 0)),
                topic.publish("e1", Map.of("topic", topic.name())),
                topic.publish("e1", Map.of("colour", "red"))))
        .allSatisfy(reply -> Refusals.require(reply, 400, "VALIDATION_FAILED"));

    assertThat(topic.counter("lastPosition")).isZero();
    assertThat(position(topic.publish("e1", Map.of("schemaVersion", (1L << 31) - 1)).expect(201)))
        .isEqualTo(1);
  }

  private Reply without(String field) {
    Map<String, Object> event = RestTopic.event("e1", Map.of());
    event.remove(field);
    return topic.caller().post(topic.path() + "/events", event);
  }

  private Reply publishText(String eventId, String payload) {
    return topic
        .caller()
        .post(
            topic.path() + "/events",
            "{\"eventId\":\"%s\",\"type\":\"t\",\"payload\":%s}".formatted(eventId, payload));
  }

  @Test
  void repeatedEventIsADuplicateWithTheFirstPositionAndTime() {
    Reply first = topic.publish("e1", FULL).expect(201);
    topic.publish("e2").expect(201);
    TestServer.advanceClock(Duration.ofMinutes(1));

    Reply second = topic.publish("e1", FULL).expect(200);

    assertThat(second.json().path("duplicate").asBoolean()).isTrue();
    assertThat(position(second)).isEqualTo(1);
    assertThat(second.text("publishedAt")).isEqualTo(first.text("publishedAt"));
    assertThat(topic.counter("lastPosition")).isEqualTo(2);
    assertThat(position(topic.publish("e3").expect(201))).isEqualTo(3);
  }

  @Test
  void contentsAreTheSameIfTheyAreStoredAlike() {
    topic.publish("e1", Map.of("payload", List.of(1, 2))).expect(201);

    topic.publish("e1", Map.of("payload", List.of(1, 2), "schemaVersion", 1)).expect(200);
    topic.publish("e1", Map.of("payload", List.of(1, 2), "headers", Map.of())).expect(200);
    topic
        .caller()
        .post(
            topic.path() + "/events",
            "{\"payload\": [1, 2],\n\"type\": \"item.added\", \"eventId\": \"e1\", \"key\": null}")
        .expect(200);
  }

  @Test
  void eventWithAKnownIdAndOtherContentIsAConflict() {
    topic.publish("e1", FULL).expect(201);
    Map<String, Object> others =
        Map.of(
            "type", "order.changed",
            "key", "customer-5",
            "payload", Map.of("item", "LAMP"),
            "headers", Map.of("region", "us"),
            "schemaVersion", 4,
            "occurredAt", "2026-11-30T11:59:00.001Z",
            "correlationId", "cart-8",
            "causationId", "click-2");
    assertThat(others.keySet()).isEqualTo(FULL.keySet());

    others.forEach(
        (field, other) -> {
          Map<String, Object> changed = new HashMap<>(FULL);
          changed.put(field, other);
          Refusals.require(topic.publish("e1", changed), 409, "MESSAGE_ID_CONFLICT");
        });

    Refusals.require(topic.publish("e1"), 409, "MESSAGE_ID_CONFLICT");
    assertThat(topic.counter("lastPosition")).isEqualTo(1);
    topic.publish("e1", FULL).expect(200);
  }

  @Test
  void eventIsPublishedOnlyIfItsKeyHasTheExpectedPosition() {
    assertThat(position(publishAfter("e1", "a", 0).expect(201))).isEqualTo(1);
    Refusals.require(publishAfter("e2", "a", 0), 409, "REVISION_CONFLICT");
    topic.publish("other", Map.of("key", "b")).expect(201);
    Refusals.require(publishAfter("e2", "a", 2), 409, "REVISION_CONFLICT");
    assertThat(position(publishAfter("e2", "a", 1).expect(201))).isEqualTo(3);
    publishAfter("e2", "a", 1).expect(200);
    publishAfter("e2", "a", 77).expect(200);

    topic.purge(3).expect(200);

    Refusals.require(publishAfter("e3", "a", 3), 409, "REVISION_CONFLICT");
    assertThat(position(publishAfter("e3", "a", 0).expect(201))).isEqualTo(4);
  }

  @Test
  void eventIsPublishedOnlyInTheExpectedGeneration() {
    topic.publish("e1", Map.of("expectedGeneration", 1)).expect(201);
    topic.publish("e1").expect(200);

    Refusals.require(
        topic.publish("e1", Map.of("expectedGeneration", 2)), 409, "REVISION_CONFLICT");
    Refusals.require(
        topic.publish("e2", Map.of("expectedGeneration", 2)), 409, "REVISION_CONFLICT");

    assertThat(topic.counter("lastPosition")).isEqualTo(1);
  }

  /** All checks would refuse the first event. Each step removes the cause of the last refusal. */
  @Test
  void checksAreMadeInTheDocumentedOrder() {
    RestTopic full = RestTopic.in(domain, Map.of("maxEvents", 1, "payloadLimitBytes", 100));
    full.publish("e1", Map.of("key", "k")).expect(201);
    full.pause().expect(200);
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("key", "k");
    fields.put("payload", RestTopic.payloadOf(101));
    fields.put("expectedGeneration", 2);
    fields.put("expectedKeyPosition", 0);

    Refusals.require(full.publish("e1", fields), 409, "DISPATCH_PAUSED");
    full.resume().expect(200);
    Refusals.require(full.publish("e1", fields), 409, "REVISION_CONFLICT");
    fields.put("expectedGeneration", 1);
    Refusals.require(full.publish("e1", fields), 409, "MESSAGE_ID_CONFLICT");
    Refusals.require(full.publish("e2", fields), 409, "REVISION_CONFLICT");
    fields.put("expectedKeyPosition", 1);
    Refusals.requireInvalid(full.publish("e2", fields), "payload");
    fields.put("payload", RestTopic.payloadOf(100));
    Refusals.require(full.publish("e2", fields), 429, "RESOURCE_EXHAUSTED");
    full.put(Map.of("maxEvents", 2)).expect(200);
    assertThat(position(full.publish("e2", fields).expect(201))).isEqualTo(2);
  }

  @Test
  void publishedAtNeverDecreasesEvenIfTheClockDoes() {
    TestServer.advanceClock(Duration.ofHours(1));
    Instant early = publishedAt(topic.publish("e1").expect(201));
    TestServer.resetClock();

    Instant late = publishedAt(topic.publish("e2").expect(201));

    assertThat(early).isAfter(TestServer.now().plus(Duration.ofMinutes(30)));
    assertThat(late).isAfterOrEqualTo(early);
    assertThat(publishedAt(topic.read(2).expect(200))).isEqualTo(late);
  }

  @Test
  void laterPublishHasAHigherSequenceAlsoInAnotherTopic() {
    RestTopic other = RestTopic.in(domain, Map.of());
    topic.publish("e1").expect(201);
    other.publish("e1").expect(201);
    topic.publish("e2").expect(201);
    other.publish("e2").expect(201);

    assertThat(
            List.of(sequence(topic, 1), sequence(other, 1), sequence(topic, 2), sequence(other, 2)))
        .isSorted()
        .doesNotHaveDuplicates();
  }

  @Test
  void repeatedIdempotencyKeyReturnsTheFirstAnswer() {
    RestTopic retried = topic.as(domain.admin().withKey(TestDomain.unique("key")));

    Reply first = retried.publish("e1").expect(201);
    Reply second = retried.publish("e1").expect(201);

    assertThat(second.text()).isEqualTo(first.text());
    assertThat(second.header("Idempotency-Replayed")).hasValue("true");
    Refusals.require(retried.publish("e2"), 422, "IDEMPOTENCY_KEY_REUSED");
    assertThat(topic.counter("lastPosition")).isEqualTo(1);
  }

  private Reply publishAfter(String eventId, String key, long expectedKeyPosition) {
    return topic.publish(eventId, Map.of("key", key, "expectedKeyPosition", expectedKeyPosition));
  }

  private static long position(Reply reply) {
    return reply.json().path("position").asLong(-1);
  }

  private static Instant publishedAt(Reply reply) {
    return Instant.parse(reply.text("publishedAt"));
  }

  private static long sequence(RestTopic topic, long position) {
    return topic.read(position).expect(200).json().path("sequence").asLong(-1);
  }
}
