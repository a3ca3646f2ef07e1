package io.restante.test.queue;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.commit.Steps;
import io.restante.test.fixture.TestDomain;
import io.restante.test.queue.RestQueue.Given;
import io.restante.test.request.Rows;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * In a queue with {@code messageGroups}, a message without a key needs no place, as in a queue
 * without order. Release 7 has stored one for each.
 */
@Tag("slow")
class UngroupedMessagesIT {
  private final TestDomain domain = TestDomain.newDomain();
  private final RestQueue queue = groups();

  @AfterEach
  void requireConsistentQueue() {
    QueueBooks.requireRight(queue);
    assertThat(Steps.faults(queue)).isEmpty();
  }

  @Test
  void onlyTheFirstMessageOfAKeyHasAPlace() {
    queue.enqueue("free1").expect(201);
    queue.enqueueOrdered("k1", "k").expect(201);
    queue.enqueueOrdered("k2", "k").expect(201);
    queue.enqueue("free2").expect(201);

    assertThat(places(queue)).isOne();
    assertThat(Steps.faults(queue)).isEmpty();
    Rows.forgetQueues();
    assertThat(receive()).containsExactly("free1", "k1", "free2");
  }

  @Test
  void storedMessagesWithPlacesComeBeforeNewOnes() {
    storeAsRelease7(List.of("old1", "old2"));

    queue.enqueue("new").expect(201);

    assertThat(places(queue)).isEqualTo(2);
    assertThat(receive()).containsExactly("old1", "old2", "new");
  }

  /** After a restore, release 7 leaves the start of receives before messages with places. */
  @Test
  void messageWithAPlaceBehindTheStartIsLeasedOnce() {
    storeAsRelease7(List.of("cancelled", "old1", "old2"));
    QueueRows.change(queue, "UPDATE queue_counter SET next_unread = 1 WHERE queue_id = %d");
    queue.enqueue("new").expect(201);
    assertThat(Steps.faults(queue)).isEmpty();
    queue.act("cancel", "cancelled").expect(200);

    assertThat(receive()).containsExactly("old1", "old2", "new");
    assertThat(places(queue)).isZero();
  }

  private RestQueue groups() {
    return RestQueue.in(domain, Map.of("ordering", "STRICT_PER_KEY", "messageGroups", true));
  }

  private void storeAsRelease7(List<String> ids) {
    queue.enqueueAll(ids);
    assertThat(queue.counter("storedMessages")).isEqualTo(ids.size());
    QueueRows.change(
        queue,
        "INSERT INTO queue_place SELECT queue_id, state, sequence, sequence FROM queue_message"
            + " WHERE queue_id = %d");
    QueueRows.change(
        queue,
        "UPDATE queue_counter SET first_ready = 1, next_unread = next_sequence WHERE queue_id = %d");
  }

  private static long places(RestQueue of) {
    return Rows.count("SELECT COUNT(*) FROM queue_place WHERE queue_id = ?", QueueRows.key(of));
  }

  private List<String> receive() {
    return RestQueue.deliveries(queue.receive(Map.of("maxMessages", 10))).stream()
        .map(Given::id)
        .toList();
  }
}
