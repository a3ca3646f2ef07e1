package io.restante.test.queue;

import static io.restante.test.jms.Application.patiently;
import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.commit.Steps;
import io.restante.test.fixture.TestDomain;
import io.restante.test.queue.RestQueue.Given;
import io.restante.test.request.Rows;
import io.restante.test.start.Timers;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * In a queue with {@code messageGroups}, a message without a key needs no place, as in a queue
 * without order. Release 7 would not find such a message, so this waits for the end of an upgrade.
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
  void eachMessageHasAPlaceUntilTheUpgradeIsComplete() {
    duringAnUpgrade(() -> queue.enqueueAll(List.of("old1", "old2")));
    assertThat(places(queue)).isEqualTo(2);

    queue.enqueue("new").expect(201);

    assertThat(places(queue)).isEqualTo(2);
    assertThat(receive()).containsExactly("old1", "old2", "new");
  }

  @Test
  void nodeThatHasNotSeenTheCompletionFindsMessagesWithoutAPlace() {
    queue.enqueue("new").expect(201);

    duringAnUpgrade(
        () -> {
          queue.enqueue("old").expect(201);
          Rows.forgetQueues();

          assertThat(receive()).containsExactly("new", "old");
        });
  }

  /** After a restore, release 7 leaves the start of receives before messages with places. */
  @Test
  void messageWithAPlaceBehindTheStartIsLeasedOnce() {
    duringAnUpgrade(() -> queue.enqueueAll(List.of("cancelled", "old1", "old2")));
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

  private void duringAnUpgrade(Runnable test) {
    Rows.change("INSERT INTO admitted_build (last_migration, version) VALUES (44, '0.7.0')");
    try {
      awaitPlacesOfAProbe(1);
      test.run();
    } finally {
      Rows.change("DELETE FROM admitted_build WHERE last_migration = 44");
      awaitPlacesOfAProbe(0);
    }
  }

  private void awaitPlacesOfAProbe(long expected) {
    patiently()
        .until(
            () -> {
              Timers.trigger("report that this node runs");
              RestQueue probe = groups();
              probe.enqueue("probe").expect(201);
              return places(probe) == expected;
            });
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
