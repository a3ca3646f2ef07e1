package io.restante.test.topic;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.restante.test.contract.OwnResources;
import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.Reply;
import io.restante.test.harness.RestClient;
import io.restante.test.request.Refusals;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The REST route that publishes events to several topics. Each event is decided by itself. */
@ExtendWith(OwnResources.class)
record PublishBatchIT(TestDomain domain, RestTopic topic) {

  @Test
  void eachEventOfABatchHasItsOwnStatus() {
    RestTopic other = RestTopic.in(domain, Map.of());
    Reply earlier = topic.publish("e1").expect(201);

    Reply reply =
        topic.publishBatch(
            List.of(
                topic.item("e1", Map.of()),
                topic.item("e1", Map.of("payload", 1)),
                topic.item("e2", Map.of()),
                topic.item("e2", Map.of()),
                other.item("e1", Map.of()),
                topic.item("bad id", Map.of()),
                RestTopic.named(domain, "no.such.topic").item("e3", Map.of()),
                topic.item("e3", Map.of())));

    assertThat(RestTopic.statuses(reply)).containsExactly(200, 409, 201, 200, 201, 400, 404, 201);
    JsonNode items = reply.json().path("items");
    assertThat(items)
        .extracting(item -> item.path("position").asLong(-1))
        .containsExactly(1L, -1L, 2L, 2L, 1L, -1L, -1L, 3L);
    assertThat(items.get(0).path("publishedAt").asText()).isEqualTo(earlier.text("publishedAt"));
    assertThat(items.get(0).path("duplicate").asBoolean()).isTrue();
    assertThat(items.get(1).path("problem").path("code").asText()).isEqualTo("MESSAGE_ID_CONFLICT");
    assertThat(items.get(2).path("duplicate").asBoolean(true)).isFalse();
    assertThat(items.get(6).path("eventId").asText()).isEqualTo("e3");
    assertThat(items.get(6).path("problem").path("code").asText()).isEqualTo("NOT_FOUND");
    assertThat(RestTopic.ids(topic.read(""))).containsExactly("e1", "e2", "e3");
    assertThat(RestTopic.ids(other.read(""))).containsExactly("e1");
  }

  @Test
  void eventsAfterARefusedOneOfTheSameTopicAndKeyAreRefused() {
    RestTopic small = RestTopic.in(domain, Map.of("payloadLimitBytes", 100));
    Map<String, Object> large = Map.of("payload", RestTopic.payloadOf(101));

    Reply reply =
        small.publishBatch(
            List.of(
                small.item("a1", Map.of("key", "a")),
                small.item("a2", Map.of("key", "a", "payload", RestTopic.payloadOf(101))),
                small.item("a3", Map.of("key", "a")),
                small.item("b1", Map.of("key", "b")),
                topic.item("a1", Map.of("key", "a")),
                small.item("none1", large),
                small.item("none2", Map.of())));

    assertThat(RestTopic.statuses(reply)).containsExactly(201, 400, 409, 201, 201, 400, 201);
    assertThat(reply.json().path("items").get(2).path("problem").path("code").asText())
        .isEqualTo("CONFLICT");
    assertThat(RestTopic.ids(small.read(""))).containsExactly("a1", "b1", "none2");
    assertThat(small.counter("lastPosition")).isEqualTo(3);
    assertThat(small.publish("a2", Map.of("key", "a")).expect(201).json().path("position").asInt())
        .isEqualTo(4);
  }

  @Test
  void eventCanExpectThePositionOfAnEarlierOneInTheSameBatch() {
    Reply reply =
        topic.publishBatch(
            List.of(
                topic.item("e1", Map.of("key", "a", "expectedKeyPosition", 0)),
                topic.item("e2", Map.of("key", "a", "expectedKeyPosition", 1)),
                topic.item("e3", Map.of("key", "b", "expectedKeyPosition", 2)),
                topic.item("e4", Map.of("key", "a", "expectedKeyPosition", 2))));

    assertThat(RestTopic.statuses(reply)).containsExactly(201, 201, 409, 201);
    assertThat(reply.json().path("items").get(2).path("problem").path("code").asText())
        .isEqualTo("REVISION_CONFLICT");
    assertThat(topic.counter("lastPosition")).isEqualTo(3);
  }

  @Test
  void eventsOfABatchAreRefusedFromTheFirstOneWithoutRoom() {
    RestTopic small = RestTopic.in(domain, Map.of("maxEvents", 2));
    List<Map<String, Object>> items = new ArrayList<>();
    for (int i = 1; i <= 4; i++) {
      items.add(small.item("e" + i, Map.of()));
    }
    RestClient keyed = domain.admin().withKey(TestDomain.unique("key"));

    assertThat(RestTopic.statuses(small.as(keyed).publishBatch(items)))
        .containsExactly(201, 201, 429, 429);
    small.put(Map.of("maxEvents", 4)).expect(200);

    Reply retried = small.as(keyed).publishBatch(items);
    assertThat(RestTopic.statuses(retried)).containsExactly(200, 200, 201, 201);
    Reply stored = small.as(keyed).publishBatch(items);
    assertThat(stored.text()).isEqualTo(retried.text());
    assertThat(stored.header("Idempotency-Replayed")).hasValue("true");
    assertThat(RestTopic.ids(small.read(""))).containsExactly("e1", "e2", "e3", "e4");
  }

  @Test
  void eventsOfABatchHaveTheSequenceOfTheirTransaction() {
    RestTopic other = RestTopic.in(domain, Map.of());
    topic.publish("before").expect(201);

    Reply batch =
        topic.publishBatch(
            List.of(
                topic.item("e1", Map.of()),
                other.item("e1", Map.of()),
                topic.item("e2", Map.of())));
    assertThat(RestTopic.statuses(batch)).containsOnly(201);

    List<Long> sequences = new ArrayList<>();
    topic.readAll(10).forEach(event -> sequences.add(event.path("sequence").asLong(-1)));
    assertThat(sequences.get(1)).isGreaterThan(sequences.get(0)).isEqualTo(sequences.get(2));
    assertThat(other.read(1).expect(200).json().path("sequence").asLong())
        .isEqualTo(sequences.get(1));
  }

  @Test
  void topicWithoutAGrantLooksUnknown() {
    RestTopic other = RestTopic.in(domain, Map.of());
    RestTopic published =
        topic.as(domain.principal(domain.grant("topic:publish", "topics/" + topic.name())));

    Reply reply =
        published.publishBatch(List.of(other.item("e1", Map.of()), topic.item("e1", Map.of())));

    assertThat(RestTopic.statuses(reply)).containsExactly(404, 201);
    assertThat(other.counter("lastPosition")).isZero();
  }

  @Test
  void batchHasAtMostAHundredEvents() {
    List<Map<String, Object>> items = new ArrayList<>();
    for (int i = 1; i <= 101; i++) {
      items.add(topic.item("e" + i, Map.of()));
    }
    Refusals.requireInvalid(topic.publishBatch(items), "items");
    assertThat(topic.counter("lastPosition")).isZero();

    assertThat(RestTopic.statuses(topic.publishBatch(items.subList(0, 100)))).containsOnly(201);
    assertThat(topic.counter("lastPosition")).isEqualTo(100);
  }
}
