package io.restante.test.topic.race;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.contract.OwnResources;
import io.restante.test.contract.ResourceRows;
import io.restante.test.fixture.TestDomain;
import io.restante.test.fixture.TestPrincipal;
import io.restante.test.group.RestGroup;
import io.restante.test.harness.Reply;
import io.restante.test.harness.TestServer;
import io.restante.test.mailbox.RestMailbox;
import io.restante.test.request.Refusals;
import io.restante.test.topic.RestTopic;
import io.restante.test.webhook.EventStream;
import java.net.URI;
import java.net.http.HttpRequest;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * No reader passes a position that it has not seen. The tests hide rows for a time, as a replica
 * does that lags.
 */
@ExtendWith(OwnResources.class)
record UnseenEventsIT(TestDomain domain) {

  @ParameterizedTest
  @ValueSource(strings = {"", "&type=item.added", "&key=k"})
  void pageEndsBeforeEventsThatItCannotSee(String filter) {
    RestTopic topic = topicWithThreeEvents();

    Reply first = hiding(topic, "position >= 2", () -> topic.read("after=0" + filter));
    Reply none = hiding(topic, "position >= 2", () -> topic.read("after=1" + filter));

    assertThat(RestTopic.ids(first)).containsExactly("e1");
    assertThat(first.text("hasMore")).isEqualTo("true");
    Refusals.require(none, 503, "UNAVAILABLE");
    assertThat(RestTopic.ids(topic.read("cursor=" + first.text("nextCursor") + filter)))
        .containsExactly("e2", "e3");
  }

  @Test
  void pageEndsBeforeAnEventThatIsMissingBetweenOthers() {
    RestTopic topic = topicWithThreeEvents();

    assertThat(RestTopic.ids(hiding(topic, "position = 2", () -> topic.read(""))))
        .containsExactly("e1");
  }

  @Test
  void readFromATimeAndReadOfOneEventFailIfTheyCannotSeeTheEvent() {
    RestTopic topic = topicWithThreeEvents();
    Instant before = TestServer.now().minus(Duration.ofHours(1));

    Refusals.require(
        hiding(topic, "position >= 1", () -> topic.read("from=" + before)), 503, "UNAVAILABLE");
    Refusals.require(hiding(topic, "position >= 2", () -> topic.read(2)), 503, "UNAVAILABLE");
  }

  @Test
  void streamEndsBeforeEventsThatItCannotSee() {
    RestTopic topic = topicWithThreeEvents();
    TestPrincipal reader = domain.principal(domain.grant("topic:read", "topics/*"));
    URI uri = URI.create(TestServer.baseUri() + topic.path() + "/stream");

    List<String> ids =
        hiding(
            topic,
            "position = 2",
            () -> {
              try (EventStream stream =
                  EventStream.open(HttpRequest.newBuilder(uri), reader.token())) {
                stream.awaitEnd();
                return stream.values("id");
              }
            });

    assertThat(ids).containsExactly("1");
  }

  @ParameterizedTest
  @ValueSource(strings = {"position = 2", "position >= 2"})
  void groupWaitsForEventsThatItCannotSee(String hidden) {
    RestTopic topic = topicWithThreeEvents();
    RestGroup group = RestGroup.of(topic, Map.of());

    assertThat(hiding(topic, hidden, () -> group.consume(10))).containsExactly("e1");
    assertThat(group.consume(10)).containsExactly("e2", "e3");
  }

  /** A group that is more than 1,000 events behind finds its keys by the index. */
  @Test
  void groupThatSearchesByKeyWaitsForEventsThatItCannotSee() {
    RestTopic topic = RestTopic.in(domain, Map.of());
    topic.publishAll(IntStream.rangeClosed(1, 1_100).mapToObj(i -> "other" + i).toList());
    topic.publish("last", Map.of("key", "k")).expect(201);

    RestGroup group =
        hiding(
            topic,
            "position > 1100",
            () -> {
              RestGroup created =
                  RestGroup.of(topic, Map.of("filter", Map.of("keys", List.of("k"))));
              assertThat(created.consume(10)).isEmpty();
              return created;
            });

    assertThat(group.consume(10)).containsExactly("last");
  }

  /** A restore leaves such gaps. */
  @Test
  void readersPassPositionsThatNeverHadEvents() {
    RestTopic topic = topicWithThreeEvents();
    RestGroup group = RestGroup.of(topic, Map.of());
    String gap = "UPDATE topic_counter SET next_position = next_position + 100 WHERE topic_id = %d";
    rows(topic).change(gap);
    topic.publish("e4", Map.of("key", "k")).expect(201);
    rows(topic).change(gap);

    for (String query : List.of("after=2", "after=2&key=k", "after=2&type=item.added")) {
      Reply page = topic.read(query);
      assertThat(RestTopic.ids(page)).containsExactly("e3", "e4");
      assertThat(page.text("hasMore")).isEqualTo("false");
    }
    assertThat(RestTopic.ids(topic.read("after=50"))).containsExactly("e4");
    assertThat(RestTopic.ids(topic.read("from=" + TestServer.now().plus(Duration.ofHours(1)))))
        .isEmpty();
    Refusals.require(topic.read(50), 404, "NOT_FOUND");
    assertThat(group.consume(10)).containsExactly("e1", "e2", "e3", "e4");
    assertThat(group.counter("checkpoint")).isEqualTo(204);
  }

  @Test
  void passOverLatestEventsDoesNotEndBeforeACutThatItCannotSee() {
    RestTopic topic = RestTopic.in(domain, Map.of("latestPerKey", true));
    List.of("a", "b").forEach(key -> topic.publish(key, Map.of("key", key)).expect(201));
    topic.purge(2).expect(200);
    String cursor = "cursor=" + topic.latest("limit=1").text("nextCursor");

    Reply late =
        during(
            rows(topic),
            "UPDATE topic_counter c JOIN topic_latest l ON l.topic_id = c.topic_id AND l.position = 2"
                + " SET c.first_position = 2, l.position = -2 WHERE c.topic_id = %d",
            "UPDATE topic_counter c JOIN topic_latest l ON l.topic_id = c.topic_id AND l.position = -2"
                + " SET c.first_position = 3, l.position = 2 WHERE c.topic_id = %d",
            () -> topic.latest(cursor));

    Refusals.require(late, 503, "UNAVAILABLE");
    assertThat(RestTopic.ids(topic.latest(cursor))).containsExactly("b");
  }

  @Test
  void pullContinuesAfterTheLastEnvelopeThatItHasSeen() {
    RestMailbox mailbox = domain.mailbox();
    mailbox.submitAll(List.of("m1", "m2", "m3"));

    Reply first =
        during(
            ResourceRows.of("mailbox", mailbox.domain(), mailbox.name()),
            "UPDATE envelope SET sequence = sequence + 100 WHERE sequence > 1 AND mailbox_id = %d",
            "UPDATE envelope SET sequence = sequence - 100 WHERE sequence > 1 AND mailbox_id = %d",
            () -> mailbox.pull(""));

    assertThat(RestMailbox.ids(first)).containsExactly("m1");
    assertThat(RestMailbox.ids(mailbox.pull("cursor=" + first.text("nextCursor"))))
        .containsExactly("m2", "m3");
  }

  private RestTopic topicWithThreeEvents() {
    RestTopic topic = RestTopic.in(domain, Map.of());
    List.of("e1", "e2", "e3").forEach(id -> topic.publish(id, Map.of("key", "k")).expect(201));
    return topic;
  }

  private static <T> T hiding(RestTopic topic, String events, Supplier<T> read) {
    return during(
        rows(topic),
        "UPDATE topic_event SET topic_id = -topic_id WHERE topic_id = %d AND " + events,
        "UPDATE topic_event SET topic_id = -topic_id WHERE topic_id = -%d",
        read);
  }

  private static <T> T during(ResourceRows rows, String change, String undo, Supplier<T> read) {
    rows.change(change);
    try {
      return read.get();
    } finally {
      rows.change(undo);
    }
  }

  private static ResourceRows rows(RestTopic topic) {
    return ResourceRows.of("topic", topic.domain(), topic.name());
  }
}
