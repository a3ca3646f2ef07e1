package io.restante.test.topic;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.restante.test.contract.OwnResources;
import io.restante.test.fixture.TestDomain;
import io.restante.test.fixture.TestPrincipal;
import io.restante.test.harness.Reply;
import io.restante.test.harness.TestServer;
import io.restante.test.request.Refusals;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The REST route that removes old events, and what remains of them. */
@ExtendWith(OwnResources.class)
record TopicPurgeIT(TestDomain domain, RestTopic topic) {

  /** The default of {@code restante.topic.id.max-age}. */
  private static final Duration MAX_AGE = Duration.ofDays(30);

  /** More events than one transaction deletes. */
  private static final int MANY = 700;

  @AfterEach
  void resetClock() {
    TestServer.resetClock();
  }

  @Test
  void purgeRemovesTheEventsUpToAPosition() {
    for (int i = 1; i <= 5; i++) {
      topic.publishBytes("e" + i, 10 * i).expect(201);
    }

    requirePurged(topic.purge(2), 2, 30, 3);
    requirePurged(topic.purge(3), 1, 30, 4);

    assertThat(RestTopic.ids(topic.read(""))).containsExactly("e4", "e5");
    assertThat(topic.counter("storedEvents")).isEqualTo(2);
    assertThat(topic.counter("storedBytes")).isEqualTo(90);
    assertThat(topic.counter("firstPosition")).isEqualTo(4);
    assertThat(topic.counter("generation")).isEqualTo(1);
    TopicRows.requireRight(topic);
  }

  @Test
  void positionsContinueAfterAllEventsWereRemoved() {
    topic.publishAll(List.of("e1", "e2", "e3", "e4", "e5"));

    topic.purge(5).expect(200);

    JsonNode state = topic.get().expect(200).json();
    assertThat(state.path("firstPosition").asLong()).isEqualTo(6);
    assertThat(state.path("lastPosition").asLong()).isEqualTo(5);
    assertThat(state.path("storedEvents").asLong(-1)).isZero();
    assertThat(state.path("storedBytes").asLong(-1)).isZero();
    assertThat(RestTopic.ids(topic.read(""))).isEmpty();
    assertThat(topic.publish("e6").expect(201).json().path("position").asLong()).isEqualTo(6);
    assertThat(RestTopic.ids(topic.read(""))).containsExactly("e6");
    TopicRows.requireRight(topic);
  }

  @Test
  @Tag("slow")
  void idOfARemovedEventStaysTaken() {
    Reply first = topic.publish("e1").expect(201);
    topic.purge(1).expect(200);
    requireTaken(first);

    deleteBodies(0);

    requireTaken(first);
    assertThat(topic.counter("lastPosition")).isEqualTo(1);
  }

  private void requireTaken(Reply first) {
    JsonNode again = topic.publish("e1").expect(200).json();
    assertThat(again.path("duplicate").asBoolean()).isTrue();
    assertThat(again.path("position").asLong()).isEqualTo(1);
    assertThat(again.path("publishedAt").asText()).isEqualTo(first.text("publishedAt"));
    Refusals.require(topic.publish("e1", Map.of("payload", 1)), 409, "MESSAGE_ID_CONFLICT");
  }

  /** The events are removed as soon as they are published. So both times begin together. */
  @Test
  @Tag("slow")
  void idOfARemovedEventIsForgottenAfterThirtyDaysButNotEarlier() {
    topic.publish("old").expect(201);
    topic.purge(1).expect(200);
    TestServer.advanceClock(Duration.ofMinutes(5));
    topic.publish("young").expect(201);
    topic.purge(2).expect(200);
    TestServer.advanceClock(MAX_AGE.minusMinutes(2));

    TopicRows.deleteRowsOfRemovedEvents();

    topic.publish("young").expect(200);
    assertThat(topic.publish("old").expect(201).json().path("position").asLong()).isEqualTo(3);
    TopicRows.requireRight(topic);
  }

  @Test
  @Tag("slow")
  void idOfARetainedEventIsNeverForgotten() {
    topic.publish("e1").expect(201);
    TestServer.advanceClock(MAX_AGE.multipliedBy(2));

    TopicRows.deleteRowsOfRemovedEvents();

    topic.publish("e1").expect(200);
    assertThat(RestTopic.ids(topic.read(""))).containsExactly("e1");
  }

  @Test
  void invalidPurgeRemovesNothing() {
    Refusals.requireInvalid(topic.purge(0), "through");
    Refusals.requireInvalid(topic.purge(1), "through");
    topic.publishAll(List.of("e1", "e2", "e3"));
    topic.purge(1).expect(200);

    Refusals.requireInvalid(topic.purge(1), "through");
    Refusals.requireInvalid(topic.purge(4), "through");
    Refusals.requireInvalid(topic.purge(Map.of()), "through");
    Refusals.require(
        topic.purge(Map.of("through", 2, "expectedGeneration", 2)), 409, "REVISION_CONFLICT");

    assertThat(RestTopic.ids(topic.read(""))).containsExactly("e2", "e3");
    topic.purge(Map.of("through", 2, "expectedGeneration", 1)).expect(200);
  }

  @Test
  void purgeUpToAPositionThatARestoreSkippedRemovesNoLaterEvent() {
    topic.publishBytes("e1", 20).expect(201);
    skipPositions(10);
    assertThat(topic.publishBytes("e2", 30).expect(201).json().path("position").asInt())
        .isEqualTo(12);

    requirePurged(topic.purge(5), 1, 20, 2);
    requirePurged(topic.purge(11), 0, 0, 2);
    requirePurged(topic.purge(12), 1, 30, 13);
    TopicRows.requireRight(topic);
  }

  @Test
  void emptyTopicBeginsWithItsNextEventAfterARestore() {
    skipPositions(10);

    assertThat(topic.counter("firstPosition")).isEqualTo(11);
    assertThat(topic.counter("lastPosition")).isEqualTo(10);
    assertThat(RestTopic.ids(topic.read(""))).isEmpty();
    Refusals.requireInvalid(topic.purge(10), "through");
    assertThat(topic.publish("e1").expect(201).json().path("position").asInt()).isEqualTo(11);
    TopicRows.requireRight(topic);
  }

  private void skipPositions(int skip) {
    domain.admin().post("/admin/restored", Map.of("skip", skip)).expect(200);
  }

  @Test
  void retryOfAPurgeGetsTheStoredAnswerOnlyWithBothGrants() {
    topic.publishAll(List.of("e1", "e2"));
    TestDomain.Grant manage = domain.grant("topic:manage", "topics/*");
    TestDomain.Grant read = domain.grant("topic:read", "topics/*");
    TestPrincipal caller = domain.principal(manage, read);
    RestTopic retried = topic.as(caller.client().withKey("purge"));
    Reply first = retried.purge(1).expect(200);
    topic.publish("e3").expect(201);

    Reply second = retried.purge(1).expect(200);
    assertThat(second.text()).isEqualTo(first.text());
    assertThat(second.header("Idempotency-Replayed")).hasValue("true");

    domain.replaceGrants(caller, manage);
    Refusals.require(retried.purge(1), 403, "FORBIDDEN");
    domain.replaceGrants(caller, read);
    Refusals.require(retried.purge(1), 403, "FORBIDDEN");
    assertThat(RestTopic.ids(topic.read(""))).containsExactly("e2", "e3");
  }

  @Test
  @Tag("slow")
  void bodiesOfRemovedEventsAreDeletedByTheTask() {
    topic.publishAll(IntStream.rangeClosed(1, MANY).mapToObj(i -> "e" + i).toList());
    assertThat(TopicRows.bodies(topic)).isEqualTo(MANY);
    topic.purge(MANY - 2).expect(200);

    deleteBodies(2);

    assertThat(RestTopic.ids(topic.read(""))).containsExactly("e" + (MANY - 1), "e" + MANY);
    TopicRows.requireRight(topic);
  }

  /** Runs the task, and waits for its timer, which may work on the same rows. */
  private void deleteBodies(int remaining) {
    TopicRows.deleteRowsOfRemovedEvents();
    await().atMost(Duration.ofMinutes(1)).until(() -> TopicRows.bodies(topic) == remaining);
  }

  private static void requirePurged(Reply reply, int events, int bytes, int firstPosition) {
    JsonNode purged = reply.expect(200).json();
    assertThat(purged.properties())
        .extracting(Object::toString)
        .containsExactlyInAnyOrder(
            "events=" + events, "bytes=" + bytes, "firstPosition=" + firstPosition);
  }
}
