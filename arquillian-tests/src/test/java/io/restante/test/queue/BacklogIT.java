package io.restante.test.queue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.restante.test.contract.OwnResources;
import io.restante.test.harness.Reply;
import io.restante.test.harness.StoppedClock;
import io.restante.test.harness.TestServer;
import io.restante.test.request.Rows;
import io.restante.test.start.Timers;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(OwnResources.class)
record BacklogIT(RestQueue queue) {
  private static final Instant NOW = TestServer.now().truncatedTo(ChronoUnit.SECONDS);

  @BeforeEach
  void stopClock() {
    StoppedClock.at(NOW);
  }

  @AfterEach
  void releaseClock() {
    StoppedClock.release();
  }

  @Test
  void queueCountsReadyAndScheduledMessages() {
    assertThat(backlog()).isEqualTo("0 ready, 0 scheduled, oldest ");
    queue.enqueue("later", Map.of("notBefore", NOW.plusSeconds(3_600))).expect(201);
    queue.enqueue("first").expect(201);
    StoppedClock.at(NOW.plusSeconds(5));
    queue.enqueue("second").expect(201);
    StoppedClock.at(NOW.plusSeconds(12));
    assertThat(backlog()).isEqualTo("2 ready, 1 scheduled, oldest 12");

    queue.result("nack", queue.take(), Map.of("delaySeconds", 60));
    queue.put(Map.of("maxAttempts", 9)).expect(200);
    assertThat(backlog()).isEqualTo("1 ready, 2 scheduled, oldest 7");

    queue.drain();
    queue.act("cancel", "later").expect(200);
    assertThat(backlog()).isEqualTo("0 ready, 1 scheduled, oldest ");
  }

  @Test
  void messageThatWaitsForItsKeyIsReady() {
    queue.put(Map.of("ordering", "STRICT_PER_KEY")).expect(200);
    queue.enqueueOrdered("head", "k").expect(201);
    queue.enqueueOrdered("behind", "k").expect(201);
    queue.take();

    StoppedClock.at(NOW.plusSeconds(3));

    assertThat(backlog()).isEqualTo("1 ready, 0 scheduled, oldest 3");
  }

  @Test
  void queueThatAnEarlierBuildHasChangedIsCountedAgain() {
    queue.enqueue("later", Map.of("notBefore", NOW.plusSeconds(3_600))).expect(201);
    queue.enqueue("first").expect(201);

    Rows.change(
        "UPDATE queue_counter SET stamp = stamp DIV 2, ready_messages = 99"
            + " WHERE queue_id = (SELECT id FROM queue WHERE name = ?)",
        queue.name());
    queue.enqueue("second").expect(201);

    assertThat(queue.get().text("readyMessages")).isIn("", "2");
    await()
        .atMost(Duration.ofMinutes(1))
        .until(
            () -> {
              Timers.trigger("count the backlogs of queues");
              return backlog().equals("2 ready, 1 scheduled, oldest 0");
            });
  }

  private String backlog() {
    Reply state = queue.get().expect(200);
    return "%s ready, %s scheduled, oldest %s"
        .formatted(
            state.text("readyMessages"),
            state.text("scheduledMessages"),
            state.text("oldestSeconds"));
  }
}
