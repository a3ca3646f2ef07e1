package io.restante.test.topic;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.OnTwoNodes;
import io.restante.test.harness.OwnServer;
import io.restante.test.harness.Reply;
import io.restante.test.harness.Soak;
import io.restante.test.harness.Together;
import io.restante.test.harness.TwoNodes;
import io.restante.test.topic.Publisher.Published;
import io.restante.test.webhook.EventStream;
import java.net.URI;
import java.net.http.HttpRequest;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Topics on two nodes with one database. */
@OnTwoNodes
class TopicsOnTwoNodesIT {

  private static final int PUBLISHERS = 8;
  private static final int EACH = Soak.size(25, 2_000);

  private static OwnServer own;
  private static TestDomain domain;

  @BeforeAll
  static void start() {
    own = TwoNodes.running();
    domain = TestDomain.newDomain(own.admin(0));
  }

  @Test
  void positionsHaveNoGapsIfBothNodesPublish() throws SQLException {
    RestTopic topic = RestTopic.in(domain, Map.of());

    List<List<Published>> published =
        Together.call(
            PUBLISHERS,
            number -> new Publisher(topic.as(own.admin(number % 2)), number).publish(EACH));

    List<JsonNode> read = topic.readAll(100);
    assertThat(read).hasSize(PUBLISHERS * EACH);
    Publisher.requireAll(read, published);
    assertThat(topic.as(own.admin(1)).readAll(1_000)).isEqualTo(read);
    try (Connection database = own.openDatabase()) {
      TopicRows.requireRight(topic, database);
    }
  }

  @Test
  void waitingReadGetsEventsThatArePublishedOnTheOtherNode() throws Exception {
    RestTopic here = RestTopic.in(domain, Map.of());
    RestTopic there = here.as(own.admin(1));
    for (int round = 0; round < 5; round++) {
      CompletableFuture<Reply> waiting = there.readAsync("waitSeconds=25&after=" + round);
      await().during(Duration.ofMillis(500)).until(() -> !waiting.isDone());

      long published = System.nanoTime();
      here.publish("e" + round).expect(201);

      assertThat(RestTopic.ids(waiting.get(25, TimeUnit.SECONDS))).containsExactly("e" + round);
      assertThat(Duration.ofNanos(System.nanoTime() - published))
          .isLessThan(Duration.ofSeconds(12));
    }
  }

  @Test
  void streamGetsEventsThatArePublishedOnTheOtherNode() {
    RestTopic here = RestTopic.in(domain, Map.of());
    URI there = URI.create(own.baseUri(1) + here.path() + "/stream");

    try (EventStream stream = EventStream.open(HttpRequest.newBuilder(there), own.adminToken())) {
      for (int position = 1; position <= 3; position++) {
        here.publish("e" + position).expect(201);
        assertThat(stream.awaitId(position).values("data")).hasSize(position);
      }
    }
  }

  @Test
  void eachNodeSeesTheChangesOfTheOther() {
    RestTopic here = RestTopic.in(domain, Map.of());
    RestTopic there = here.as(own.admin(1));
    here.publish("e1").expect(201);
    there.publish("e1").expect(200);
    there.publish("e2").expect(201);

    there.purge(1).expect(200);
    assertThat(here.read(1).code()).isEqualTo("HISTORY_UNAVAILABLE");
    assertThat(RestTopic.ids(here.read("after=1"))).containsExactly("e2");

    there.put(Map.of("maxEvents", 1)).expect(200);
    assertThat(here.publish("e3").code()).isEqualTo("RESOURCE_EXHAUSTED");
    there.pause().expect(200);
    assertThat(here.publish("e3").code()).isEqualTo("DISPATCH_PAUSED");
    there.delete(true).expect(204);
    here.publish("e3").expect(404);
  }
}
