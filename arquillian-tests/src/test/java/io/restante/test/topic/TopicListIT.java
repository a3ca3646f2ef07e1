package io.restante.test.topic;

import io.restante.test.contract.ListContract;
import io.restante.test.contract.OwnResources;
import io.restante.test.fixture.TestDomain;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.extension.ExtendWith;

/** The contract of all lists of resources, for topics. */
@ExtendWith(OwnResources.class)
record TopicListIT(TestDomain domain) implements ListContract {

  @Override
  public String kind() {
    return "topic";
  }

  @Override
  public String collection() {
    return "topics";
  }

  @Override
  public String reader() {
    return "topic:read";
  }

  @Override
  public String sender() {
    return "topic:publish";
  }

  @Override
  public List<String> numbers() {
    return List.of("storedEvents", "storedBytes");
  }

  /** Removes the first event of some topics, so that the counters differ from the positions. */
  @Override
  public boolean create(String name, int index) {
    RestTopic topic = RestTopic.named(domain, name);
    topic.put(Map.of()).expect(201);
    int published = index % 4;
    for (int i = 0; i < published; i++) {
      topic.publishBytes("e" + i, 10 + 7 * index).expect(201);
    }
    if (published == 3) {
      topic.purge(1).expect(200);
    }
    boolean paused = published == 2;
    if (paused) {
      topic.pause().expect(200);
    }
    return paused;
  }

  @Override
  public String inconsistent() {
    return "UPDATE topic_counter SET inconsistent_since = UTC_TIMESTAMP(3) WHERE topic_id = %d";
  }
}
