package io.restante.test.topic;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.restante.test.contract.OwnResources;
import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.Reply;
import io.restante.test.harness.TestServer;
import io.restante.test.request.Refusals;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The REST routes that read events without a group. */
@ExtendWith(OwnResources.class)
record TopicReadIT(TestDomain domain, RestTopic topic) {

  private static final int LARGEST_PAGE = 16 << 20;
  private static final int LARGEST_EVENT = 1 << 20;

  @AfterEach
  void resetClock() {
    TestServer.resetClock();
  }

  @Test
  void readBeginsWithTheFirstEventOrAfterAPosition() {
    topic.publishAll(List.of("e1", "e2", "e3"));

    assertThat(RestTopic.ids(topic.read(""))).containsExactly("e1", "e2", "e3");
    assertThat(RestTopic.ids(topic.read("after=0"))).containsExactly("e1", "e2", "e3");
    assertThat(RestTopic.ids(topic.read("after=2"))).containsExactly("e3");
    JsonNode page = topic.read("after=1&limit=1").expect(200).json();

    assertThat(page.fieldNames())
        .toIterable()
        .containsExactlyInAnyOrder(
            "events", "firstPosition", "lastPosition", "generation", "nextCursor", "hasMore");
    assertThat(page.path("events")).hasSize(1);
    assertThat(page.path("events").get(0)).isEqualTo(topic.read(2).expect(200).json());
    assertThat(page.path("firstPosition").asLong()).isEqualTo(1);
    assertThat(page.path("lastPosition").asLong()).isEqualTo(3);
    assertThat(page.path("generation").asLong()).isEqualTo(1);
    assertThat(page.path("hasMore").asBoolean()).isTrue();
  }

  @Test
  void pageHasAHundredEventsUnlessALimitIsGiven() {
    List<String> ids = new ArrayList<>();
    for (int i = 1; i <= 101; i++) {
      ids.add("e" + i);
    }
    topic.publishAll(ids);

    assertThat(RestTopic.ids(topic.read(""))).isEqualTo(ids.subList(0, 100));
    assertThat(RestTopic.ids(topic.read("limit=1000"))).isEqualTo(ids);
  }

  @Test
  void lastPageHasACursorThatContinuesLater() {
    Reply empty = topic.read("").expect(200);
    assertThat(RestTopic.ids(empty)).isEmpty();
    topic.publishAll(List.of("e1", "e2"));

    Reply first = topic.read("cursor=" + empty.text("nextCursor"));
    assertThat(RestTopic.ids(first)).containsExactly("e1", "e2");
    assertThat(first.json().path("hasMore").asBoolean(true)).isFalse();
    Reply last = topic.read("cursor=" + first.text("nextCursor"));
    assertThat(RestTopic.ids(last)).isEmpty();
    topic.publish("e3").expect(201);

    assertThat(RestTopic.ids(topic.read("cursor=" + last.text("nextCursor"))))
        .containsExactly("e3");
  }

  @Test
  void readFromATimeBeginsWithTheFirstEventThatIsNotOlder() {
    List<Instant> times = new ArrayList<>();
    for (String id : List.of("e1", "e2", "e3")) {
      times.add(Instant.parse(topic.publish(id).expect(201).text("publishedAt")));
      TestServer.advanceClock(Duration.ofMinutes(1));
    }

    assertThat(readFrom(times.get(0).minusSeconds(3_600))).containsExactly("e1", "e2", "e3");
    assertThat(readFrom(times.get(1))).containsExactly("e2", "e3");
    assertThat(readFrom(times.get(1).plusMillis(1))).containsExactly("e3");
    assertThat(readFrom(times.get(2).plusMillis(1))).isEmpty();
    topic.purge(2).expect(200);
    assertThat(readFrom(times.get(0))).containsExactly("e3");
  }

  private List<String> readFrom(Instant time) {
    return RestTopic.ids(topic.read("from=" + time));
  }

  @Test
  void eventsAreFilteredByTypeAndKey() {
    publish("e1", "placed", "a");
    publish("e2", "placed", "b");
    publish("e3", "paid", "a");
    publish("e4", "placed", "a");
    topic.publish("e5", Map.of("type", "placed")).expect(201);

    assertThat(RestTopic.ids(topic.read("type=placed"))).containsExactly("e1", "e2", "e4", "e5");
    assertThat(RestTopic.ids(topic.read("key=a"))).containsExactly("e1", "e3", "e4");
    assertThat(RestTopic.ids(topic.read("key=a&type=placed&after=1"))).containsExactly("e4");
    assertThat(RestTopic.ids(topic.read("key=A"))).isEmpty();
    assertThat(RestTopic.ids(topic.read("type=place"))).isEmpty();
    Reply first = topic.read("key=a&limit=2");
    assertThat(RestTopic.ids(first)).containsExactly("e1", "e3");
    assertThat(RestTopic.ids(topic.read("key=a&limit=2&cursor=" + first.text("nextCursor"))))
        .containsExactly("e4");
  }

  private void publish(String eventId, String type, String key) {
    topic.publish(eventId, Map.of("type", type, "key", key)).expect(201);
  }

  @Test
  void removedEventsAreUnavailable() {
    topic.publishAll(List.of("e1", "e2", "e3", "e4"));
    String cursor = topic.read("limit=1").expect(200).text("nextCursor");
    topic.purge(2).expect(200);

    assertThat(RestTopic.ids(topic.read(""))).containsExactly("e3", "e4");
    assertThat(RestTopic.ids(topic.read("after=2"))).containsExactly("e3", "e4");
    assertThat(topic.read(3).expect(200).text("eventId")).isEqualTo("e3");
    assertThat(List.of(topic.read("after=1"), topic.read("cursor=" + cursor), topic.read(2)))
        .allSatisfy(
            reply -> {
              Refusals.require(reply, 410, "HISTORY_UNAVAILABLE");
              assertThat(reply.json().path("retryable").asBoolean(true)).isFalse();
            });
  }

  /** A reader that has processed nothing yet learns that it missed an event. */
  @Test
  void readAfterPositionZeroNeedsTheFirstEvent() {
    topic.publishAll(List.of("e1", "e2"));
    topic.purge(1).expect(200);

    Refusals.require(topic.read("after=0"), 410, "HISTORY_UNAVAILABLE");
  }

  @Test
  void positionBeyondTheLastEventIsInvalid() {
    assertThat(RestTopic.ids(topic.read("after=0"))).isEmpty();
    Refusals.requireInvalid(topic.read("after=1"), "after");
    topic.publishAll(List.of("e1", "e2"));
    topic.purge(2).expect(200);

    assertThat(RestTopic.ids(topic.read("after=2"))).isEmpty();
    Refusals.requireInvalid(topic.read("after=3"), "after");
    Refusals.require(topic.read(3), 400, "VALIDATION_FAILED");
  }

  @ParameterizedTest
  @CsvSource({
    "limit, 0",
    "limit, 1001",
    "waitSeconds, -1",
    "waitSeconds, 26",
    "after, -1",
    "type, a%20b",
    "key, a%20b"
  })
  void parameterOutsideItsRangeIsRefused(String name, String value) {
    Refusals.requireInvalid(topic.read(name + "=" + value), name);
  }

  @Test
  void readHasOneBeginningAndTheExpectedGeneration() {
    topic.publish("e1").expect(201);
    String cursor = "cursor=" + topic.read("").expect(200).text("nextCursor");
    String from = "from=2026-01-01T00:00:00Z";

    assertThat(
            List.of(
                topic.read("after=0&" + from),
                topic.read("after=0&" + cursor),
                topic.read(cursor + "&" + from),
                topic.read("from=yesterday"),
                topic.read("colour=red")))
        .allSatisfy(reply -> Refusals.require(reply, 400, "VALIDATION_FAILED"));
    assertThat(RestTopic.ids(topic.read("expectedGeneration=1"))).containsExactly("e1");
    Refusals.require(topic.read("expectedGeneration=2"), 409, "REVISION_CONFLICT");
  }

  @Test
  void cursorBelongsToItsTopicAndExpiresAfterADay() {
    topic.publishAll(List.of("e1", "e2"));
    RestTopic other = RestTopic.in(domain, Map.of());
    other.publishAll(List.of("e1", "e2"));
    String cursor = "cursor=" + topic.read("limit=1").expect(200).text("nextCursor");

    Refusals.require(other.read(cursor), 400, "CURSOR_INVALID");
    Refusals.require(topic.read("cursor=AAAA"), 400, "CURSOR_INVALID");
    TestServer.advanceClock(Duration.ofHours(24).minusMinutes(1));
    assertThat(RestTopic.ids(topic.read(cursor))).containsExactly("e2");
    TestServer.advanceClock(Duration.ofMinutes(2));
    Refusals.require(topic.read(cursor), 410, "CURSOR_EXPIRED");
  }

  @Test
  @Tag("slow")
  void pageEndsBeforeItsEventsExceedSixteenMebibytes() {
    RestTopic large = RestTopic.in(domain, Map.of("payloadLimitBytes", LARGEST_EVENT));
    int published = 18;
    for (int i = 0; i < published; i++) {
      large.publishBytes("e" + i, LARGEST_EVENT).expect(201);
    }

    JsonNode first = large.read("limit=1000").expect(200).json();

    int events = first.path("events").size();
    assertThat((long) events * LARGEST_EVENT).isBetween(LARGEST_PAGE / 2L, (long) LARGEST_PAGE);
    assertThat(first.path("hasMore").asBoolean()).isTrue();
    Reply second = large.read("limit=1000&cursor=" + first.path("nextCursor").asText());
    assertThat(RestTopic.ids(second)).hasSize(published - events).endsWith("e17");
    assertThat(second.json().path("hasMore").asBoolean(true)).isFalse();
  }
}
