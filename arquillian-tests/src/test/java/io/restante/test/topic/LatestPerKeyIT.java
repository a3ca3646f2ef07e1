package io.restante.test.topic;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.NullNode;
import io.restante.test.contract.OwnResources;
import io.restante.test.contract.ResourceRows;
import io.restante.test.fixture.TestDomain;
import io.restante.test.group.RestGroup;
import io.restante.test.harness.Reply;
import io.restante.test.harness.TestServer;
import io.restante.test.request.Refusals;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The last removed event of each key stays readable. In these tests, the key of an event is the
 * first letter of its id.
 */
@ExtendWith(OwnResources.class)
record LatestPerKeyIT(TestDomain domain) {

  @AfterEach
  void resetClock() {
    TestServer.resetClock();
  }

  private RestTopic topic(Map<String, ?> settings) {
    RestTopic topic = RestTopic.in(domain, settings);
    topic.put(Map.of("latestPerKey", true)).expect(200);
    return topic;
  }

  private static List<Integer> publish(RestTopic topic, String... ids) {
    return RestTopic.statuses(
        topic.publishBatch(
            Stream.of(ids).map(id -> topic.item(id, Map.of("key", id.substring(0, 1)))).toList()));
  }

  private static void publishNull(RestTopic topic, String key) {
    topic.publish(key + "-null", Map.of("key", key, "payload", NullNode.getInstance())).expect(201);
  }

  private static void requireLatest(RestTopic topic, String... ids) {
    assertThat(RestTopic.ids(topic.latest(""))).containsExactly(ids);
    assertThat(topic.counter("latestEvents")).isEqualTo(ids.length);
    TopicRows.requireRight(topic);
  }

  private static ResourceRows rows(RestTopic topic) {
    return ResourceRows.of("topic", topic.domain(), topic.name());
  }

  @Test
  void lastRemovedEventOfEachKeyStaysUnchangedAndEncrypted() {
    RestTopic topic = topic(Map.of());
    topic
        .publish(
            "c1",
            Map.of(
                "key",
                "c",
                "payload",
                "secret",
                "headers",
                Map.of("h", "secret"),
                "correlationId",
                "secret"))
        .expect(201);
    topic.publish("without-key").expect(201);
    publish(topic, "a1", "b1", "a2", "b2");
    JsonNode first = topic.read(1).expect(200).json();
    requireLatest(topic);

    topic.purge(5).expect(200);
    TopicRows.deleteRowsOfRemovedEvents();

    requireLatest(topic, "c1", "b1", "a2");
    assertThat(topic.latest("").json().at("/events/0")).isEqualTo(first);
    assertThat(rows(topic).all())
        .anyMatch(row -> row.startsWith("topic_latest"))
        .noneMatch(row -> row.contains("secret"));
    topic.purge(6).expect(200);
    requireLatest(topic, "c1", "a2", "b2");
    Reply check =
        domain.admin().post("/admin/check", Map.of("topicPattern", topic.name())).expect(200);
    assertThat(check.json().path("checked").asInt()).isEqualTo(1);
    assertThat(check.json().path("inconsistent")).isEmpty();
  }

  @Test
  void allPagesOfAPassHaveTheFirstThroughAndMissNoKey() {
    RestTopic topic = topic(Map.of());
    publish(topic, "a1", "b1", "c1", "b2");
    topic.purge(3).expect(200);
    Reply first = topic.latest("limit=1");
    String cursor = "cursor=" + first.text("nextCursor");

    topic.purge(4).expect(200);
    Reply second = topic.latest(cursor);

    assertThat(RestTopic.ids(first)).containsExactly("a1");
    assertThat(RestTopic.ids(second)).containsExactly("c1", "b2");
    assertThat(List.of(first.text("hasMore"), second.text("hasMore")))
        .containsExactly("true", "false");
    assertThat(List.of(first.text("through"), second.text("through"))).containsOnly("3");
    Refusals.require(topic.read("after=3"), 410, "HISTORY_UNAVAILABLE");
    Refusals.require(topic(Map.of()).latest(cursor), 400, "CURSOR_INVALID");
  }

  /** Each publish removes an event, so a read after the first {@code through} would fail. */
  @Test
  void passWithRetainedEventsFinishesOnAFullAndBusyTopic() {
    RestTopic topic = topic(Map.of("maxEvents", 8, "whenFull", "DROP_OLDEST"));
    publish(topic, "a1", "b1", "c1", "d1", "e1", "f1", "g1", "h1");
    publish(topic, "h2", "h3", "h4", "h5", "h6", "h7");

    List<String> read = new ArrayList<>();
    Reply page = topic.latest("withRetained=true&limit=3");
    for (int i = 8; i < 30 && page.text("hasMore").equals("true"); i++) {
      read.addAll(RestTopic.ids(page));
      assertThat(publish(topic, "h" + i)).containsExactly(201);
      page = topic.latest("withRetained=true&limit=3&cursor=" + page.text("nextCursor"));
    }
    read.addAll(RestTopic.ids(page));

    assertThat(page.text("hasMore")).isEqualTo("false");
    assertThat(read).startsWith("a1", "b1", "c1", "d1", "e1", "f1", "g1").doesNotHaveDuplicates();
    assertThat(page.json().path("through").asLong()).isEqualTo(topic.counter("lastPosition"));
    assertThat(read).last().isEqualTo(topic.read(topic.counter("lastPosition")).text("eventId"));
  }

  /** The cursor is that of a pass without retained events, as earlier releases issue it. */
  @Test
  void passWithRetainedEventsReportsKeysThatWereDeletedBehindIt() {
    RestTopic topic = topic(Map.of());
    publish(topic, "a1", "b1");
    topic.purge(2).expect(200);
    String next = "withRetained=true&cursor=" + topic.latest("limit=1").text("nextCursor");
    publishNull(topic, "a");
    publish(topic, "c1", "d1");
    topic.purge(4).expect(200);
    TopicRows.deleteRowsOfRemovedEvents();

    Reply rest = topic.latest(next);

    assertThat(RestTopic.ids(rest)).containsExactly("b1", "a-null", "c1", "d1");
    assertThat(rest.json().at("/events/1/key").asText()).isEqualTo("a");
    assertThat(rest.json().at("/events/1/payload").isNull()).isTrue();
    assertThat(List.of(rest.text("hasMore"), rest.text("through"))).containsExactly("false", "5");
    Reply part = topic.latest(next + "&limit=2");
    assertThat(RestTopic.ids(part)).containsExactly("b1", "a-null");
    assertThat(RestTopic.ids(topic.latest("withRetained=true&cursor=" + part.text("nextCursor"))))
        .containsExactly("c1", "d1");

    rows(topic).change("DELETE FROM topic_event WHERE position <= 4 AND topic_id = %d");
    Refusals.require(topic.latest(next), 410, "HISTORY_UNAVAILABLE");
    assertThat(RestTopic.ids(topic.latest("withRetained=true"))).containsExactly("b1", "c1", "d1");
  }

  @Test
  void nullPayloadAndDeleteRemoveAKey() {
    RestTopic topic = topic(Map.of());
    publish(topic, "a1", "b1", "c1");
    topic.purge(3).expect(200);
    publishNull(topic, "a");
    publishNull(topic, "b");
    publish(topic, "b2", "d1");
    publishNull(topic, "d");

    topic.purge(8).expect(200);
    requireLatest(topic, "c1", "b2");
    topic.deleteLatest("c").expect(204);

    requireLatest(topic, "b2");
    Refusals.require(topic.deleteLatest("c"), 404, "NOT_FOUND");
  }

  @Test
  void fullTopicDropsOnlyWhatItsStoredEventsNeed() {
    RestTopic topic = topic(Map.of("maxEvents", 40, "whenFull", "DROP_OLDEST"));
    publish(topic, IntStream.rangeClosed(1, 40).mapToObj(i -> "a" + i).toArray(String[]::new));

    assertThat(publish(topic, "b1", "a40", "b2")).containsExactly(201, 200, 201);

    assertThat(topic.counter("firstPosition")).isEqualTo(3);
    requireLatest(topic, "a2");
  }

  /** Each limit has room for two events of 15 bytes. */
  @ParameterizedTest
  @CsvSource({"maxEvents, 2", "maxBytes, 30"})
  void noEventIsRemovedIfItsKeyHasNoRoom(String limit, int value) {
    RestTopic topic =
        topic(Map.of(limit, value, "payloadLimitBytes", 15, "whenFull", "DROP_OLDEST"));
    publish(topic, "a1", "b1");
    publish(topic, "a2", "c1");
    requireLatest(topic, "a1", "b1");

    assertThat(publish(topic, "d1", "e1")).containsExactly(201, 429);
    Refusals.require(topic.purge(4), 429, "RESOURCE_EXHAUSTED");

    requireLatest(topic, "b1", "a2");
    topic.deleteLatest("b").expect(204);
    assertThat(topic.purge(5).expect(200).text("hasMore")).isEqualTo("true");
    requireLatest(topic, "a2", "c1");
    assertThat(RestTopic.ids(topic.read(""))).containsExactly("d1");
  }

  @Test
  void retentionTakesSeveralStepsInOneRun() {
    RestTopic topic = topic(Map.of("retainSeconds", 600));
    publish(topic, "a1", "b1");
    topic.publishAll(IntStream.range(0, 1_000).mapToObj(i -> "none" + i).toList());
    publish(topic, "a2");
    TestServer.advanceClock(Duration.ofMinutes(11));

    TopicRows.removeOldEvents();

    requireLatest(topic, "b1", "a2");
  }

  @Test
  void missingBodyIsReportedUntilItsKeyIsDeleted() {
    RestTopic topic = topic(Map.of());
    publish(topic, "a1", "b1");
    rows(topic).change("DELETE FROM topic_body WHERE position = 1 AND topic_id = %d");
    topic.purge(2).expect(200);

    assertThat(Refusals.require(topic.latest(""), 500, "STORAGE_DAMAGED").text("detail"))
        .contains("key a ");

    topic.deleteLatest("a").expect(204);
    requireLatest(topic, "b1");
  }

  @Test
  void switchingOffDeletesTheLatestEventsForGood() {
    RestTopic topic = RestTopic.withLatest(domain, "a");

    topic.put(Map.of("latestPerKey", false)).expect(200);
    TopicRows.deleteRowsOfRemovedEvents();

    assertThat(topic.counter("latestEvents")).isZero();
    TopicRows.requireRight(topic);
    Refusals.require(topic.latest(""), 422, "UNSUPPORTED_CAPABILITY");
    Refusals.require(topic.deleteLatest("a"), 422, "UNSUPPORTED_CAPABILITY");
    Refusals.require(topic.put(Map.of("latestPerKey", true)), 409, "CONFLICT");
  }

  @Test
  void deletionNeedsForceAndLeavesNeitherLatestEventsNorDeadLetters() {
    RestTopic topic = RestTopic.withLatest(domain, "a");
    ResourceRows rows = rows(topic);
    Refusals.require(topic.delete(false), 409, "CONFLICT");
    RestGroup group = RestGroup.of(topic, Map.of("maxAttempts", 1));
    publish(topic, "b1");
    group.result("nack", group.take());
    topic.purge(2).expect(200);
    TopicRows.deleteRowsOfRemovedEvents();

    topic.delete(true).expect(204);
    TopicRows.deleteRowsOfRemovedEvents();

    assertThat(rows.all()).isEmpty();
  }
}
