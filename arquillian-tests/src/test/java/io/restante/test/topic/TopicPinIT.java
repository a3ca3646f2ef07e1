package io.restante.test.topic;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.restante.test.contract.OwnResources;
import io.restante.test.group.RestGroup;
import io.restante.test.harness.Metrics;
import io.restante.test.harness.ServerLog;
import io.restante.test.harness.TestServer;
import io.restante.test.request.Refusals;
import io.restante.test.start.Timers;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The events that groups need: {@code neededBy}, and the limit {@code pinSeconds}. */
@ExtendWith(OwnResources.class)
record TopicPinIT(RestGroup slow) {

  @AfterEach
  void resetClock() {
    TestServer.resetClock();
  }

  private RestTopic topic() {
    return slow.topic();
  }

  /** Publishes e1 and e2, which are older than {@code pinSeconds}, and the younger e3 and e4. */
  private void publishOldAndYoung() {
    topic().put(Map.of("pinSeconds", 600)).expect(200);
    slow.publish("e1", "e2");
    TestServer.advanceClock(Duration.ofMinutes(8));
    slow.publish("e3", "e4");
    TestServer.advanceClock(Duration.ofMinutes(3));
  }

  @Test
  void stateAndPurgeNameTheGroupThatNeedsTheOldestEvent() {
    RestGroup fast = RestGroup.of(topic(), Map.of());
    slow.publish("e1");
    TestServer.advanceClock(Duration.ofMinutes(1));
    String since = topic().publish("e2").expect(201).text("publishedAt");
    fast.consume(2);
    slow.consume(1);

    JsonNode need = topic().get().json().path("neededBy");

    assertThat(need.path("group").asText()).isEqualTo(slow.name());
    assertThat(need.path("since").asText()).isEqualTo(since);
    assertThat(topic().purge(Map.of("through", 2, "upToNeeded", true)).json().path("neededBy"))
        .isEqualTo(need);
    slow.consume(1);
    assertThat(topic().get().expect(200).json().has("neededBy")).isFalse();
  }

  @Test
  void purgeRemovesNeededEventsOnlyIfTheyAreOlderThanThePin() {
    publishOldAndYoung();

    Refusals.require(topic().purge(3), 429, "RESOURCE_EXHAUSTED");
    topic().purge(2).expect(200);

    Refusals.require(slow.receive(Map.of()), 410, "HISTORY_UNAVAILABLE");
    assertThat(topic().get().expect(200).json().has("neededBy")).isFalse();
    assertThat(topic().counter("generation")).isEqualTo(1);
  }

  @Test
  void retentionPassesTheSlowGroupButNotTheNextOne() {
    RestGroup next = RestGroup.of(topic(), Map.of("start", "BEGINNING"));
    publishOldAndYoung();
    next.consume(3);
    TopicRows.removeOldEvents();
    assertThat(topic().counter("firstPosition")).as("a pin alone removes nothing").isEqualTo(1);

    topic().put(Map.of("retainSeconds", 60)).expect(200);
    // The first run passes the slow group. From then on, it needs no events.
    TopicRows.removeOldEvents();
    TopicRows.removeOldEvents();

    assertThat(RestTopic.ids(topic().read(""))).containsExactly("e4");
    assertThat(topic().get().json().at("/neededBy/group").asText()).isEqualTo(next.name());
    assertThat(next.consume(10)).containsExactly("e4");
  }

  @Test
  void fullTopicDropsNeededEventsOnlyIfTheyAreOlderThanThePin() {
    publishOldAndYoung();
    RestGroup.of(topic(), Map.of("start", Map.of("after", 2)));
    topic().put(Map.of("maxEvents", 4, "whenFull", "DROP_OLDEST")).expect(200);

    topic().publish("e5").expect(201);
    topic().publish("e6").expect(201);

    Refusals.require(topic().publish("e7"), 429, "RESOURCE_EXHAUSTED");
    assertThat(topic().counter("firstPosition")).isEqualTo(3);
  }

  @Test
  @Tag("thorough")
  void metricAndLogWarnFromHalfOfThePinOn() {
    ServerLog log = ServerLog.fromNow();
    slow.publish("e1");
    // So late that the topics of other tests do not change the metric any more.
    TestServer.advanceClock(Duration.ofMinutes(50));
    double others = topicsAtRisk();
    topic().put(Map.of("pinSeconds", 7_200)).expect(200);
    assertThat(topicsAtRisk()).isEqualTo(others);

    TestServer.advanceClock(Duration.ofMinutes(11));

    assertThat(List.of(topicsAtRisk(), topicsAtRisk())).containsOnly(others + 1);
    assertThat(log.lines())
        .filteredOn(line -> line.contains(slow.name()) && line.contains("half of pinSeconds"))
        .hasSize(1);
    slow.consume(1);
    assertThat(topicsAtRisk()).isEqualTo(others);
  }

  private static double topicsAtRisk() {
    Timers.trigger("warn of groups that may lose events");
    return Metrics.of("restante_topic_pin_expiring");
  }
}
