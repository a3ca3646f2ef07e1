package io.restante.test.topic;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.restante.test.contract.CountersContract;
import io.restante.test.contract.EncryptionContract;
import io.restante.test.contract.OwnResources;
import io.restante.test.contract.ResourceUnderTest;
import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.Reply;
import io.restante.test.harness.TestServer;
import io.restante.test.request.Rows;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Supplier;
import org.junit.jupiter.api.extension.ExtendWith;

/** The contracts of all resources that store messages, for topics. */
@ExtendWith(OwnResources.class)
record TopicContractsIT(TestDomain domain) implements CountersContract, EncryptionContract {

  @Override
  public ResourceUnderTest newResource() {
    return new TopicResource(RestTopic.in(domain, Map.of("maxEvents", 50)));
  }

  private record TopicResource(RestTopic topic) implements ResourceUnderTest {

    @Override
    public String kind() {
      return "topic";
    }

    @Override
    public String domain() {
      return topic.domain();
    }

    @Override
    public String name() {
      return topic.name();
    }

    @Override
    public Reply send(String messageId, String text) {
      return topic.publish(messageId, Map.of("payload", text));
    }

    @Override
    public String read(String messageId) {
      long position =
          Rows.count(
              "SELECT position FROM topic_event WHERE topic_id = ? AND event_id = ?",
              TopicRows.key(topic),
              messageId);
      Reply event = topic.read(position);
      return event.status() == 200 ? event.text("payload") : event.code();
    }

    @Override
    public List<Supplier<Reply>> writes() {
      topic.publishAll(List.of("e1", "e2", "e3", "e4"));
      topic.purge(1).expect(200);
      // Otherwise the timer could change the rows while a test compares them.
      TopicRows.deleteRowsOfRemovedEvents();
      return List.of(() -> topic.publish("new"), () -> topic.purge(2), () -> topic.put(Map.of()));
    }

    @Override
    public Reply writeAtRandom(Random random, String messageId, List<String> names) {
      Map<String, String> content = Map.of("payload", "x".repeat(random.nextInt(200)));
      return switch (random.nextInt(10)) {
        case 0, 1, 2 -> topic.publish(messageId, content);
        case 3 -> publishToAll(names, messageId, content);
        case 4 -> topic.publish("again");
        case 5 -> topic.publish(messageId, Map.of("key", "k", "expectedKeyPosition", 0));
        case 6 -> topic.put(Map.of("retainSeconds", 60));
        case 7 -> topic.put(Map.of("whenFull", random.nextBoolean() ? "REFUSE" : "DROP_OLDEST"));
        default -> purgeSome(random.nextInt(5));
      };
    }

    private Reply publishToAll(List<String> names, String messageId, Map<String, String> content) {
      List<Map<String, Object>> items = new ArrayList<>();
      for (String name : names) {
        Map<String, Object> item = RestTopic.event(messageId, content);
        item.put("topic", name);
        items.add(item);
      }
      return topic.publishBatch(items);
    }

    /**
     * Purges up to five events. Another thread may remove them first. Then the purge is invalid.
     */
    private Reply purgeSome(int more) {
      Reply state = topic.get().expect(200);
      Reply purged = topic.purge(state.json().path("firstPosition").asLong() + more);
      return purged.code().equals("VALIDATION_FAILED") ? state : purged;
    }

    @Override
    public void requireRightCounters() {
      TopicRows.requireRight(topic);
      long retained = topic.counter("retainSeconds");
      if (retained > 0) {
        Instant oldest = TestServer.now().minusSeconds(retained);
        JsonNode events = topic.read("limit=1").expect(200).json().path("events");
        assertThat(events)
            .as("events that are too old")
            .noneMatch(event -> Instant.parse(event.path("publishedAt").asText()).isBefore(oldest));
      }
    }

    @Override
    public List<String> contradictions() {
      return List.of(
          "UPDATE topic_counter SET total_events = total_events + 1 WHERE topic_id = %d",
          "UPDATE topic_counter SET total_bytes = total_bytes + 1 WHERE topic_id = %d",
          "UPDATE topic_counter SET removed_events = removed_events + 1 WHERE topic_id = %d",
          "UPDATE topic_counter SET removed_bytes = removed_bytes + 1 WHERE topic_id = %d",
          "UPDATE topic_counter SET latest_events = 1 WHERE topic_id = %d",
          "UPDATE topic_counter SET latest_bytes = 1 WHERE topic_id = %d",
          "UPDATE topic_counter SET next_position = 3 WHERE topic_id = %d",
          "UPDATE topic_event SET body_bytes = body_bytes + 1 WHERE position = 4 AND topic_id = %d",
          "UPDATE topic_event SET total_bytes = total_bytes + 1"
              + " WHERE position = 3 AND topic_id = %d");
    }

    @Override
    public String bodies() {
      return "topic_body";
    }

    @Override
    public String sequence() {
      return "position";
    }
  }
}
