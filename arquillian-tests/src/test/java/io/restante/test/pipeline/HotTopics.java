package io.restante.test.pipeline;

import io.restante.test.fixture.TestDomain;
import io.restante.test.group.RestGroup;
import io.restante.test.topic.RestTopic;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** The requests for topics and groups whose statements {@link HotStatementsIT} checks. */
final class HotTopics {
  private static final int FILLING = 1_000;

  private static final List<String> MORE_TOPICS =
      List.of(
          """
          INSERT INTO topic
            SELECT 0, t.domain_id, CONCAT('more-', s.seq), t.max_events, t.max_bytes,
              t.payload_limit_bytes, t.when_full, t.retain_seconds, t.pin_seconds, t.max_groups,
              t.latest_per_key, t.filter_headers, t.paused, t.created_at, NULL, NULL
              FROM (SELECT * FROM topic LIMIT 1) t JOIN seq_1_to_1000 s
          """,
          """
          INSERT INTO topic_counter
            SELECT t.id, 1, 1, 1, 0, 0, 0, 0, 0, 0, t.created_at, 1, 1, NULL, NULL FROM topic t
              WHERE t.id NOT IN (SELECT c.topic_id FROM topic_counter c)
          """);

  private final RestTopic topic;
  private final RestTopic withLatest;

  HotTopics(TestDomain fixture) {
    topic = RestTopic.in(fixture, Map.of());
    withLatest = RestTopic.in(fixture, Map.of("latestPerKey", true));
  }

  /** Stores many rows, because the database reads small tables as a whole. */
  void fill(Statement statement) throws SQLException {
    publish(0, FILLING);
    fillLatest();
    for (String more : MORE_TOPICS) {
      statement.execute(more);
    }
  }

  void use() {
    useTopic();
    useLatest();
  }

  private void publish(int first, int end) {
    for (int from = first; from < end; from += 100) {
      topic.publishAll(IntStream.range(from, from + 100).mapToObj(i -> "e" + i).toList());
    }
  }

  private void fillLatest() {
    for (int from = 0; from < 500; from += 100) {
      withLatest
          .publishBatch(
              IntStream.range(from, from + 100)
                  .mapToObj(i -> withLatest.item("e" + i, Map.of("key", "k" + i)))
                  .toList())
          .expect(200);
    }
    withLatest.purge(490).expect(200);
  }

  private void useLatest() {
    withLatest.purge(500).expect(200);
    withLatest.latest("limit=10").expect(200);
  }

  /** Publishes and reads events, and removes old ones in both ways. */
  private void useTopic() {
    topic.publish("new-1", Map.of("key", "k1", "expectedKeyPosition", 0)).expect(201);
    topic.publish("new-1", Map.of("key", "k1")).expect(200);
    publish(FILLING, FILLING + 100);
    topic.read("after=200&limit=10").expect(200);
    topic.read("after=200&type=none").expect(200);
    topic.read("key=k1").expect(200);
    topic.read(300).expect(200);
    long last = topic.counter("lastPosition");
    topic.read("waitSeconds=1&after=" + last).expect(200);
    useGroup();
    topic.purge(50).expect(200);
    topic.put(Map.of("retainSeconds", 3_600)).expect(200);
  }

  private void useGroup() {
    RestGroup ordered = RestGroup.of(topic, Map.of("start", "END", "ordering", "STRICT_PER_KEY"));
    ordered.publishWithKeys("a1", "a2", "b1");
    ordered.consume(10);
    ordered.consume(10);
    ordered.replay(Map.of("key", "a")).expect(200);
    ordered.consume(10);

    RestGroup group = RestGroup.of(topic, Map.of("start", Map.of("after", 100), "maxAttempts", 1));
    List<RestGroup.Delivery> leased = group.lease(10);
    group.settle("ack", leased.get(0), leased.get(2)).expect(200);
    group.settle("nack", leased.get(1)).expect(200);
    group.settle("renew", leased.get(3)).expect(200);
    group.settle("release", leased.get(4)).expect(200);
    group.receive(Map.of("maxEvents", 2, "requestId", "r1")).expect(200);
    group.receive(Map.of("maxEvents", 2, "requestId", "r1")).expect(200);
  }
}
