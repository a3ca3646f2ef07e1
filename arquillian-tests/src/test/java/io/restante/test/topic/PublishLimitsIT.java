package io.restante.test.topic;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.restante.test.contract.OwnResources;
import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.Reply;
import io.restante.test.request.Refusals;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The limits of a topic in events and bytes. A refused event changes nothing. */
@ExtendWith(OwnResources.class)
record PublishLimitsIT(TestDomain domain) {

  @Test
  void topicCanBeFilledToItsLastByte() {
    RestTopic topic = RestTopic.in(domain, Map.of("maxBytes", 1_000, "payloadLimitBytes", 1_000));
    topic.publishBytes("e1", 600).expect(201);

    requireFull(topic, topic.publishBytes("e2", 401));

    assertThat(topic.publishBytes("e2", 400).expect(201).json().path("position").asInt())
        .isEqualTo(2);
    assertThat(topic.counter("storedBytes")).isEqualTo(1_000);
    requireFull(topic, topic.publish("e3", Map.of("payload", 1)));
    TopicRows.requireRight(topic);
  }

  @Test
  void topicWithOneByteLessRefusesTheLastEvent() {
    RestTopic topic = RestTopic.in(domain, Map.of("maxBytes", 999, "payloadLimitBytes", 999));
    topic.publishBytes("e1", 600).expect(201);

    requireFull(topic, topic.publishBytes("e2", 400));
    topic.put(Map.of("maxBytes", 1_000)).expect(200);

    topic.publishBytes("e2", 400).expect(201);
  }

  @Test
  void numberOfEventsIsLimited() {
    RestTopic topic = RestTopic.in(domain, Map.of("maxEvents", 3));
    topic.publishAll(List.of("e1", "e2", "e3"));

    requireFull(topic, topic.publish("e4"));
    topic.purge(1).expect(200);

    assertThat(topic.publish("e4").expect(201).json().path("position").asInt()).isEqualTo(4);
    requireFull(topic, topic.publish("e5"));
    TopicRows.requireRight(topic);
  }

  @Test
  void fullTopicRecognizesARepeatedEvent() {
    RestTopic topic = RestTopic.in(domain, Map.of("maxEvents", 1));
    topic.publish("e1").expect(201);

    topic.publish("e1").expect(200);
    Refusals.require(topic.publish("e1", Map.of("payload", 1)), 409, "MESSAGE_ID_CONFLICT");
    requireFull(topic, topic.publish("e2"));
  }

  /** The payload counts in UTF-8, the headers as compact JSON, and each event has 4 more bytes. */
  @Test
  void payloadAndHeadersCountAsStoredBytes() {
    RestTopic topic = RestTopic.in(domain, Map.of());

    topic.publish("e1", Map.of("payload", "ü")).expect(201);
    assertThat(topic.counter("storedBytes")).isEqualTo(8);
    topic.publish("e2", Map.of("payload", 1, "headers", Map.of("a", "b"))).expect(201);
    assertThat(topic.counter("storedBytes")).isEqualTo(8 + 14);
    topic.publish("e3", Map.of("payload", 1, "key", "k", "correlationId", "c")).expect(201);
    assertThat(topic.counter("storedBytes")).isEqualTo(8 + 14 + 5);
  }

  @Test
  void eventAboveThePayloadLimitIsRefused() {
    RestTopic topic = RestTopic.in(domain, Map.of("payloadLimitBytes", 100));

    Refusals.requireInvalid(topic.publishBytes("e1", 101), "payload");
    topic.publishBytes("e1", 100).expect(201);
    Refusals.require(topic.publishBytes("e2", 3 << 20), 413, "PAYLOAD_TOO_LARGE");

    assertThat(topic.counter("lastPosition")).isEqualTo(1);
  }

  @Test
  void largestAllowedEventIsRead() {
    RestTopic topic = RestTopic.in(domain, Map.of("payloadLimitBytes", 1 << 20));

    topic.publishBytes("e1", 1 << 20).expect(201);

    assertThat(topic.read(1).expect(200).text("payload")).isEqualTo(RestTopic.payloadOf(1 << 20));
  }

  /** Requires that the topic refused the event because it is full, and did not change. */
  private static void requireFull(RestTopic topic, Reply refused) {
    JsonNode state = topic.get().expect(200).json();
    Refusals.require(refused, 429, "RESOURCE_EXHAUSTED");
    assertThat(state.path("lastPosition").asLong())
        .isEqualTo(state.path("firstPosition").asLong() + state.path("storedEvents").asLong() - 1);
  }
}
