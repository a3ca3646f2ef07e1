package io.restante.test.topic;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.restante.test.contract.OwnResources;
import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.TestServer;
import io.restante.test.request.Refusals;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Events that are removed because the topic is full, or because they are too old. */
@ExtendWith(OwnResources.class)
record TopicRetentionIT(TestDomain domain) {

  private static final List<String> TWENTY =
      IntStream.rangeClosed(1, 20).mapToObj(i -> "e" + i).toList();

  @AfterEach
  void resetClock() {
    TestServer.resetClock();
  }

  private RestTopic dropping(Map<String, ?> limits) {
    RestTopic topic = RestTopic.in(domain, limits);
    topic.put(Map.of("whenFull", "DROP_OLDEST")).expect(200);
    return topic;
  }

  @Test
  void publishToAFullTopicRemovesTheOldestTenth() {
    RestTopic topic = dropping(Map.of("maxEvents", 20));
    topic.publishAll(TWENTY);
    assertThat(topic.counter("storedEvents")).isEqualTo(20);

    assertThat(topic.publish("e21").expect(201).json().path("position").asLong()).isEqualTo(21);

    assertThat(topic.counter("firstPosition")).isEqualTo(3);
    assertThat(topic.counter("storedEvents")).isEqualTo(19);
    topic.publish("e22").expect(201);
    assertThat(topic.counter("firstPosition")).as("there was room").isEqualTo(3);
    topic.publish("e1").expect(200);
    Refusals.require(topic.read("after=1"), 410, "HISTORY_UNAVAILABLE");
    TopicRows.requireRight(topic);
  }

  @Test
  void largeEventRemovesAsManyAsItNeeds() {
    RestTopic topic = dropping(Map.of("maxBytes", 2_000, "payloadLimitBytes", 2_000));
    for (String id : TWENTY) {
      topic.publishBytes(id, 100).expect(201);
    }

    topic.publishBytes("large", 501).expect(201);

    assertThat(topic.counter("firstPosition")).isEqualTo(7);
    assertThat(topic.counter("storedBytes")).isEqualTo(1_901);
    topic.publishBytes("largest", 2_000).expect(201);
    assertThat(RestTopic.ids(topic.read(""))).containsExactly("largest");
    TopicRows.requireRight(topic);
  }

  @Test
  void eventThatIsRefusedOrRepeatedRemovesNothing() {
    RestTopic topic = dropping(Map.of("maxEvents", 20, "payloadLimitBytes", 100));
    topic.publishAll(TWENTY);

    Refusals.requireInvalid(topic.publishBytes("e21", 101), "payload");
    Refusals.require(topic.publish("e2", Map.of("payload", 1)), 409, "MESSAGE_ID_CONFLICT");
    Refusals.require(
        topic.publish("e21", Map.of("key", "k", "expectedKeyPosition", 5)),
        409,
        "REVISION_CONFLICT");
    topic.publish("e1").expect(200);

    assertThat(topic.counter("firstPosition")).isEqualTo(1);
    assertThat(topic.counter("storedEvents")).isEqualTo(20);
  }

  /**
   * A batch that is larger than the topic. An event is either stored, or refused because the events
   * of its own batch leave no room.
   */
  @Test
  void batchThatIsLargerThanTheTopicNeverExceedsTheLimit() {
    RestTopic topic = dropping(Map.of("maxEvents", 3));
    topic.publishAll(List.of("a1", "a2", "a3"));
    List<Map<String, Object>> items = new ArrayList<>();
    for (int i = 1; i <= 5; i++) {
      items.add(topic.item("b" + i, Map.of()));
    }

    List<Integer> statuses = RestTopic.statuses(topic.publishBatch(items));

    assertThat(statuses).isSubsetOf(201, 429);
    int stored = (int) statuses.stream().filter(status -> status == 201).count();
    assertThat(stored).isPositive();
    JsonNode state = topic.get().expect(200).json();
    assertThat(state.path("storedEvents").asInt()).isBetween(1, 3);
    assertThat(state.path("lastPosition").asInt()).isEqualTo(3 + stored);
    TopicRows.requireRight(topic);
  }

  @Test
  void eventsAreRemovedWhenTheyAreTooOld() {
    RestTopic topic = RestTopic.in(domain, Map.of("retainSeconds", 600));
    RestTopic unlimited = RestTopic.in(domain, Map.of());
    unlimited.publish("old").expect(201);
    topic.publishAll(List.of("old1", "old2"));
    TestServer.advanceClock(Duration.ofMinutes(6));
    topic.publish("young").expect(201);
    TopicRows.removeOldEvents();
    assertThat(RestTopic.ids(topic.read(""))).containsExactly("old1", "old2", "young");
    TestServer.advanceClock(Duration.ofMinutes(6));

    TopicRows.removeOldEvents();

    assertThat(RestTopic.ids(topic.read(""))).containsExactly("young");
    assertThat(topic.counter("firstPosition")).isEqualTo(3);
    assertThat(RestTopic.ids(unlimited.read(""))).containsExactly("old");
    Refusals.require(topic.read(2), 410, "HISTORY_UNAVAILABLE");
    TopicRows.requireRight(topic);
  }

  @Test
  void allEventsCanBeTooOld() {
    RestTopic topic = RestTopic.in(domain, Map.of("retainSeconds", 600));
    topic.publishAll(List.of("e1", "e2"));
    TestServer.advanceClock(Duration.ofMinutes(11));

    TopicRows.removeOldEvents();

    assertThat(topic.counter("firstPosition")).isEqualTo(3);
    assertThat(topic.counter("storedEvents")).isZero();
    assertThat(topic.publish("e3").expect(201).json().path("position").asLong()).isEqualTo(3);
  }

  @Test
  void shorterRetentionAppliesToEventsThatAreAlreadyStored() {
    RestTopic topic = RestTopic.in(domain, Map.of());
    topic.publish("e1").expect(201);
    TestServer.advanceClock(Duration.ofMinutes(2));
    topic.publish("e2").expect(201);
    TopicRows.removeOldEvents();
    assertThat(RestTopic.ids(topic.read(""))).containsExactly("e1", "e2");

    topic.put(Map.of("retainSeconds", 60)).expect(200);
    TopicRows.removeOldEvents();

    assertThat(RestTopic.ids(topic.read(""))).containsExactly("e2");
  }
}
