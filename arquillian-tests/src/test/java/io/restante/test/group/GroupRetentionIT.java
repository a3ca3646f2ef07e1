package io.restante.test.group;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.restante.test.contract.OwnResources;
import io.restante.test.fixture.TestDomain;
import io.restante.test.group.RestGroup.Delivery;
import io.restante.test.harness.Reply;
import io.restante.test.harness.TestServer;
import io.restante.test.request.Refusals;
import io.restante.test.topic.RestTopic;
import io.restante.test.topic.TopicRows;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Events that a group needs: those above its checkpoint. Only a forced purge removes them. */
@ExtendWith(OwnResources.class)
record GroupRetentionIT(TestDomain domain, RestGroup group) {

  @AfterEach
  void resetClock() {
    TestServer.resetClock();
  }

  private RestTopic topic() {
    return group.topic();
  }

  private void requireRetained(String... eventIds) {
    assertThat(RestTopic.ids(topic().read(""))).containsExactly(eventIds);
    TopicRows.requireRight(topic());
  }

  @Test
  void purgeRemovesOnlyEventsThatBothGroupsHaveFinished() {
    RestGroup slow = RestGroup.of(topic(), Map.of());
    group.publish("e1", "e2", "e3");
    assertThat(group.consume(3)).containsExactly("e1", "e2", "e3");
    assertThat(slow.consume(1)).containsExactly("e1");

    Reply refused = Refusals.require(topic().purge(3), 429, "RESOURCE_EXHAUSTED");
    assertThat(refused.text("detail")).contains(slow.name()).doesNotContain(group.name());
    Refusals.require(topic().purge(2), 429, "RESOURCE_EXHAUSTED");
    requireRetained("e1", "e2", "e3");
    topic().purge(1).expect(200);
    requireRetained("e2", "e3");

    assertThat(slow.consume(3)).containsExactly("e2", "e3");
    topic().purge(3).expect(200);
    requireRetained();
    group.publish("e4");
    assertThat(group.take().position()).isEqualTo(4);
    assertThat(slow.take().position()).isEqualTo(4);
  }

  @Test
  void acknowledgementsBehindAGapReleaseNothing() {
    group.publish("e1", "e2", "e3");
    List<Delivery> leased = group.lease(3);
    group.settle("ack", leased.get(1), leased.get(2)).expect(200);

    Refusals.require(topic().purge(1), 429, "RESOURCE_EXHAUSTED");

    assertThat(group.result("ack", leased.get(0))).isEqualTo("ACKED");
    topic().purge(3).expect(200);
  }

  @Test
  void pausedGroupNeedsItsEventsButADeletedOneDoesNot() {
    group.publish("e1");
    group.pause().expect(200);
    Refusals.require(topic().purge(1), 429, "RESOURCE_EXHAUSTED");

    group.delete().expect(204);

    topic().purge(1).expect(200);
  }

  @Test
  void groupThatLostEventsDeliversNothingUntilASeek() {
    RestGroup other = RestGroup.of(topic(), Map.of());
    group.publish("e1", "e2", "e3", "e4");
    assertThat(other.consume(2)).containsExactly("e1", "e2");

    topic().purge(Map.of("through", 2, "force", true)).expect(200);

    Refusals.require(group.receive(Map.of()), 410, "HISTORY_UNAVAILABLE");
    assertThat(other.consume(1)).containsExactly("e3");
    assertThat(topic().counter("generation")).isEqualTo(2);
    topic().purge(3).expect(200);
    Refusals.require(group.receive(Map.of()), 410, "HISTORY_UNAVAILABLE");
    group.seek("BEGINNING").expect(200);
    group.resume().expect(200);
    assertThat(group.consume(10)).containsExactly("e4");
    assertThat(other.consume(10)).containsExactly("e4");
  }

  @Test
  void forcedPurgeOfFinishedEventsAffectsNoGroup() {
    group.publish("e1", "e2");
    group.consume(1);

    topic().purge(Map.of("through", 1, "force", true)).expect(200);

    assertThat(group.consume(10)).containsExactly("e2");
    assertThat(topic().counter("generation")).isEqualTo(1);
  }

  @Test
  void forcedPurgeNeedsTheAdminGrant() {
    group.publish("e1");
    String resource = "topics/" + topic().name();
    RestTopic managed =
        topic()
            .as(
                domain.principal(
                    domain.grant("topic:manage", resource), domain.grant("topic:read", resource)));

    Refusals.require(managed.purge(Map.of("through", 1, "force", true)), 403, "FORBIDDEN");
    Refusals.require(managed.purge(1), 429, "RESOURCE_EXHAUSTED");

    requireRetained("e1");
  }

  @Test
  void purgeUpToNeededStopsBeforeTheFirstNeededEvent() {
    group.publish("e1", "e2", "e3", "e4");
    group.consume(2);

    JsonNode purged = topic().purge(Map.of("through", 4, "upToNeeded", true)).expect(200).json();

    assertThat(purged.path("events").asInt()).isEqualTo(2);
    assertThat(purged.path("firstPosition").asInt()).isEqualTo(3);
    requireRetained("e3", "e4");
    group.consume(2);
    topic().purge(Map.of("through", 3, "upToNeeded", true)).expect(200);
    requireRetained("e4");
  }

  @Test
  void oldEventsStayWhileAGroupNeedsThem() {
    topic().put(Map.of("retainSeconds", 600)).expect(200);
    group.publish("e1", "e2", "e3");
    group.consume(1);
    TestServer.advanceClock(Duration.ofMinutes(11));

    TopicRows.removeOldEvents();
    requireRetained("e2", "e3");

    assertThat(group.consume(10)).containsExactly("e2", "e3");
    TopicRows.removeOldEvents();
    requireRetained();
  }

  @Test
  void fullTopicDropsNoEventThatAGroupNeeds() {
    topic().put(Map.of("maxEvents", 3, "whenFull", "DROP_OLDEST")).expect(200);
    group.publish("e1", "e2", "e3");

    Refusals.require(topic().publish("e4"), 429, "RESOURCE_EXHAUSTED");
    requireRetained("e1", "e2", "e3");

    group.consume(1);
    topic().publish("e4").expect(201);
    requireRetained("e2", "e3", "e4");
    Refusals.require(topic().publish("e5"), 429, "RESOURCE_EXHAUSTED");
    assertThat(group.consume(10)).containsExactly("e2", "e3", "e4");
  }
}
