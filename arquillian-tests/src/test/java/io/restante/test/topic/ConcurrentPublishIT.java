package io.restante.test.topic;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.restante.test.contract.OwnResources;
import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.Reply;
import io.restante.test.harness.Soak;
import io.restante.test.harness.Together;
import io.restante.test.topic.Publisher.Published;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Many threads publish to one topic at the same time. */
@ExtendWith(OwnResources.class)
record ConcurrentPublishIT(TestDomain domain, RestTopic topic) {

  private static final int PUBLISHERS = 16;
  private static final int EACH = Soak.size(25, 1_000);

  @Test
  void positionsOfConcurrentPublishersHaveNoGaps() {
    List<List<Published>> published =
        Together.call(PUBLISHERS, number -> new Publisher(topic, number).publish(EACH));

    List<JsonNode> read = topic.readAll(1_000);
    assertThat(read).hasSize(PUBLISHERS * EACH);
    Publisher.requireAll(read, published);
    TopicRows.requireRight(topic);
  }

  /** The reader continues by {@code nextCursor}, also after an empty page. */
  @ParameterizedTest
  @ValueSource(ints = {1, 7, 1_000})
  @Tag("slow")
  void readerSeesEachEventOnceAndInOrderWhileOthersPublish(int limit) {
    AtomicInteger publishing = new AtomicInteger(PUBLISHERS);
    List<JsonNode> read = new ArrayList<>();
    List<Callable<List<Published>>> works = new ArrayList<>();
    for (int i = 0; i < PUBLISHERS; i++) {
      Publisher publisher = new Publisher(topic, i);
      works.add(
          () -> {
            try {
              return publisher.publish(EACH);
            } finally {
              publishing.decrementAndGet();
            }
          });
    }
    works.add(
        () -> {
          readWhile(publishing, limit, read);
          return List.of();
        });

    List<List<Published>> published = Together.call(works);

    assertThat(read).hasSize(PUBLISHERS * EACH);
    Publisher.requireAll(read, published);
  }

  private void readWhile(AtomicInteger publishing, int limit, List<JsonNode> read) {
    String query = "waitSeconds=1&limit=" + limit;
    String cursor = "";
    boolean more = true;
    while (more) {
      boolean over = publishing.get() == 0;
      JsonNode page = topic.read(query + cursor).expect(200).json();
      assertThat(page.path("events").size()).isLessThanOrEqualTo(limit);
      page.path("events").forEach(read::add);
      cursor = "&cursor=" + page.path("nextCursor").asText();
      more = !over || page.path("hasMore").asBoolean();
    }
  }

  @Test
  void eventThatIsPublishedConcurrentlyIsStoredOnce() {
    for (int round = 1; round <= 10; round++) {
      String eventId = "e" + round;

      List<Reply> replies = Together.call(8, i -> topic.publish(eventId));

      assertThat(replies).extracting(Reply::status).containsOnly(200, 201).containsOnlyOnce(201);
      assertThat(replies)
          .extracting(reply -> reply.json().path("position").asInt())
          .containsOnly(round);
    }
  }

  @Test
  void onlyOneOfManyWritersContinuesAKey() {
    for (int round = 0; round < 10; round++) {
      int last = round;

      List<Integer> statuses =
          Together.call(
              8,
              writer ->
                  topic
                      .publish(
                          "e" + last + "-" + writer,
                          Map.of("key", "k", "expectedKeyPosition", last))
                      .status());

      assertThat(statuses).containsOnly(201, 409).containsOnlyOnce(201);
    }
    assertThat(topic.counter("lastPosition")).isEqualTo(10);
  }

  @Test
  void concurrentBatchesFillTheTopicExactlyToItsLimit() {
    RestTopic small = RestTopic.in(domain, Map.of("maxEvents", 10));

    List<Integer> statuses =
        Together.call(4, writer -> small.publishBatch(fiveItems(small, writer))).stream()
            .flatMap(reply -> RestTopic.statuses(reply).stream())
            .toList();

    assertThat(statuses).containsOnly(201, 429);
    assertThat(statuses).filteredOn(status -> status == 201).hasSize(10);
    assertThat(small.counter("lastPosition")).isEqualTo(10);
    TopicRows.requireRight(small);
  }

  private static List<Map<String, Object>> fiveItems(RestTopic topic, int writer) {
    return IntStream.range(0, 5)
        .mapToObj(i -> topic.item("e" + writer + "-" + i, Map.of()))
        .toList();
  }
}
