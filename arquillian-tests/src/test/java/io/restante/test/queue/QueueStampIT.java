package io.restante.test.queue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.restante.test.contract.OwnResources;
import io.restante.test.fixture.TestDomain;
import io.restante.test.queue.RestQueue.Given;
import io.restante.test.request.Rows;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Nodes remember queues. Every change must give the queue a new stamp, so that no node uses what it
 * remembers from before.
 */
@ExtendWith(OwnResources.class)
record QueueStampIT(TestDomain domain) {

  private static final List<String> TABLES =
      List.of(
          "queue_counter",
          "queue_message",
          "queue_body",
          "queue_place",
          "queue_order",
          "queue_replaceable",
          "subqueue",
          "subqueue_place",
          "queue_timer");

  private record Stored(long stamp, List<String> rows) {}

  @Test
  @Tag("slow")
  void everyChangeOfAQueueGivesItANewStamp() {
    RestQueue queue = RestQueue.in(domain, Map.of("maxAttempts", 1));
    requireNewStamp(queue, () -> queue.enqueueAll(List.of("m1", "m2", "m3", "m4", "m5")));
    List<Given> given = new ArrayList<>();
    requireNewStamp(
        queue, () -> given.addAll(RestQueue.deliveries(queue.receive(Map.of("maxMessages", 4)))));
    requireNewStamp(queue, () -> queue.settle("ack", given.get(0)).expect(200));
    requireNewStamp(queue, () -> queue.settle("nack", given.get(1)).expect(200));
    requireNewStamp(
        queue,
        () ->
            queue
                .settle("renew", List.of(given.get(2).token()), Map.of("leaseSeconds", 1))
                .expect(200));
    requireNewStamp(
        queue,
        () ->
            await()
                .atMost(Duration.ofMinutes(1))
                .until(() -> queue.state("m3").equals("DEAD_LETTERED")));
    requireNewStamp(queue, () -> queue.settle("release", given.get(3)).expect(200));
    requireNewStamp(queue, () -> queue.act("redrive", "m2").expect(200));
    requireNewStamp(queue, () -> queue.act("cancel", "m2").expect(200));
    requireNewStamp(queue, () -> queue.put(Map.of("maxAttempts", 2)).expect(200));
    requireNewStamp(queue, () -> queue.pause().expect(200));
    requireNewStamp(queue, () -> queue.resume().expect(200));
    requireNewStamp(
        queue,
        () -> {
          queue.caller().post(queue.path() + "/dead-letters/redrive", Map.of("max", 1)).expect(202);
          await().atMost(Duration.ofMinutes(1)).until(() -> queue.state("m3").equals("READY"));
        });
    requireNewStamp(
        queue,
        () ->
            queue
                .caller()
                .post(queue.path() + "/purge", Map.of("before", "2999-01-01T00:00:00Z"))
                .expect(200));
  }

  @Test
  void repairGivesAQueueANewStamp() {
    RestQueue queue = RestQueue.in(domain, Map.of());
    queue.enqueue("m1").expect(201);
    QueueRows.change(queue, "UPDATE queue_counter SET stored_messages = 9 WHERE queue_id = %d");
    Map<String, Object> one = Map.of("domain", domain.domain(), "queue", queue.name());

    requireNewStamp(queue, () -> domain.admin().post("/admin/check/repair", one).expect(200));
  }

  private static void requireNewStamp(RestQueue queue, Runnable change) {
    Stored before = stored(queue);

    change.run();

    Stored after = stored(queue);
    assertThat(after.rows()).as("the operation changes rows").isNotEqualTo(before.rows());
    assertThat(after.stamp()).isNotEqualTo(before.stamp());
  }

  private static Stored stored(RestQueue queue) {
    long id = QueueRows.key(queue);
    List<String> rows = new ArrayList<>();
    for (String table : TABLES) {
      rows.addAll(
          Rows.texts(
              "SELECT %s FROM %s WHERE queue_id = ?"
                  .formatted(Rows.columns(table, "stamp", "counted_stamp"), table),
              id));
    }
    return new Stored(Rows.count("SELECT stamp FROM queue_counter WHERE queue_id = ?", id), rows);
  }
}
