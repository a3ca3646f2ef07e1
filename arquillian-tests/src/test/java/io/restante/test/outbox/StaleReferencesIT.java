package io.restante.test.outbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.restante.test.fixture.TestDomain;
import io.restante.test.group.RestGroup;
import io.restante.test.harness.TestServer;
import io.restante.test.queue.RestQueue;
import io.restante.test.start.Timers;
import io.restante.test.topic.RestTopic;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A node removes the references to dead letters that have gone, and keeps all others. */
class StaleReferencesIT {
  private static final Duration LIMIT = Duration.ofSeconds(30);
  private static final BrokerQueue OF_QUEUES = new BrokerQueue("restante.dlq.queue");
  private static final BrokerQueue OF_GROUPS = new BrokerQueue("restante.dlq.group");
  private static final BrokerQueue OF_ACKS = new BrokerQueue("restante.dlq.ack");

  private final TestDomain domain = TestDomain.newDomain();
  private final String own = "domain = '" + domain.domain() + "'";

  @BeforeEach
  void removeReferencesOfOtherTests() {
    TestServer.resetClock();
    List.of(OF_QUEUES, OF_GROUPS, OF_ACKS).forEach(queue -> queue.remove("kind IS NOT NULL"));
  }

  @Test
  void referencesGoWithRedrivenCancelledAndDeletedMessages() {
    RestQueue queue = RestQueue.in(domain, Map.of("maxAttempts", 1));
    RestQueue deleted = RestQueue.in(domain, Map.of("maxAttempts", 1));
    queue.enqueueAll(List.of("redriven", "cancelled", "dead"));
    deleted.enqueue("deleted").expect(201);
    queue.parkAll();
    deleted.parkAll();
    await().atMost(LIMIT).until(() -> ids(OF_QUEUES).size() == 4);
    queue.act("redrive", "redriven").expect(200);
    queue.act("cancel", "cancelled").expect(200);
    deleted.delete(true).expect(204);

    removeStale(() -> assertThat(ids(OF_QUEUES)).containsExactly("dead"));
  }

  @Test
  @Tag("slow")
  void staleReferencesBehindManyCurrentOnesAreFound() {
    RestQueue current = RestQueue.in(domain, Map.of("maxAttempts", 1));
    RestQueue deleted = RestQueue.in(domain, Map.of("maxAttempts", 1));
    for (RestQueue queue : List.of(current, deleted)) {
      queue.enqueueAll(IntStream.range(0, 700).mapToObj(i -> "m" + i).toList());
      queue.parkAll();
    }
    await().atMost(LIMIT).until(() -> OF_QUEUES.read("message-count").asLong() >= 1_400);
    deleted.delete(true).expect(204);

    removeStale(() -> assertThat(OF_QUEUES.read("message-count").asLong()).isLessThan(800));

    assertThat(OF_QUEUES.remove(own + " AND resource = '" + current.resource() + "'"))
        .isEqualTo(700);
  }

  @Test
  void referencesGoWithRedrivenEventsOfGroupsAndOfTheOutbox() throws SQLException {
    RestGroup group = RestGroup.of(RestTopic.in(domain, Map.of()), Map.of("maxAttempts", 1));
    group.publish("redriven", "dead");
    group.result("nack", group.take());
    group.result("nack", group.take());
    await().atMost(LIMIT).until(() -> ids(OF_GROUPS).size() == 2);
    group.redrive(Map.of("max", 1)).expect(200);
    DeadOutboxEvent dead = new DeadOutboxEvent();
    DeadOutboxEvent retried = new DeadOutboxEvent();
    domain.admin().post("/admin/outbox/" + retried.id() + "/retry", null).expect(204);

    removeStale(
        () -> {
          assertThat(ids(OF_GROUPS)).containsExactly("dead");
          assertThat(OF_ACKS.list(retried.reference())).isEmpty();
          assertThat(OF_ACKS.list(dead.reference())).hasSize(1);
        });
  }

  private static void removeStale(ThrowingRunnable result) {
    TestServer.advanceClock(Duration.ofSeconds(61));
    await()
        .atMost(LIMIT)
        .untilAsserted(
            () -> {
              Timers.trigger("remove stale references");
              result.run();
            });
  }

  private List<String> ids(BrokerQueue queue) {
    return queue.list(own).stream()
        .map(reference -> reference.get("messageId").asString())
        .toList();
  }
}
