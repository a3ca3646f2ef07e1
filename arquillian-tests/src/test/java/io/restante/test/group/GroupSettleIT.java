package io.restante.test.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.contract.OwnResources;
import io.restante.test.group.RestGroup.Delivery;
import io.restante.test.harness.TestServer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The REST routes that settle the deliveries of a group, and the checkpoint that follows. */
@ExtendWith(OwnResources.class)
record GroupSettleIT(RestGroup group) {

  @AfterEach
  void resetClock() {
    TestServer.resetClock();
  }

  @Test
  void checkpointStopsBeforeTheOldestUnfinishedEvent() {
    group.publish("e1", "e2", "e3", "e4", "e5", "e6");
    List<Delivery> leased = group.lease(5);
    requireProgress(0, 5, 5);

    group.settle("ack", leased.get(4), leased.get(2), leased.get(1)).expect(200);
    requireProgress(0, 5, 2);
    group.settle("ack", leased.get(0)).expect(200);
    requireProgress(3, 5, 1);
    group.settle("ack", leased.get(3)).expect(200);
    requireProgress(5, 5, 0);

    assertThat(group.consume(10)).containsExactly("e6");
    requireProgress(6, 6, 0);
  }

  private void requireProgress(long checkpoint, long issued, long unfinished) {
    assertThat(
            List.of(
                group.counter("checkpoint"), group.counter("issued"), group.counter("unfinished")))
        .as("checkpoint, issued and unfinished")
        .containsExactly(checkpoint, issued, unfinished);
  }

  /** The delays are one hour and two hours. */
  @Test
  void failedEventIsDeliveredAgainAfterItsDelay() {
    group.put(Map.of("retryBaseMillis", 3_600_000, "retryMaxMillis", 36_000_000)).expect(200);
    group.publish("e1", "e2");
    assertThat(group.result("nack", group.take())).isEqualTo("SCHEDULED");
    assertThat(group.consume(10)).containsExactly("e2");
    TestServer.advanceClock(Duration.ofMinutes(55));
    assertThat(group.lease(10)).isEmpty();
    requireProgress(0, 2, 1);

    TestServer.advanceClock(Duration.ofMinutes(10));
    Delivery second = group.take();
    assertThat(second.eventId()).isEqualTo("e1");
    assertThat(second.attempt()).isEqualTo(2);
    assertThat(group.result("nack", second)).isEqualTo("SCHEDULED");

    TestServer.advanceClock(Duration.ofMinutes(115));
    assertThat(group.lease(10)).isEmpty();
    TestServer.advanceClock(Duration.ofMinutes(10));
    assertThat(group.take().attempt()).isEqualTo(3);
  }

  @Test
  void waitingConsumerReceivesAFailedEventAfterItsDelay() {
    group.put(Map.of("retryBaseMillis", 1_000)).expect(200);
    group.publish("e1");
    assertThat(group.result("nack", group.take())).isEqualTo("SCHEDULED");

    assertThat(group.take(Map.of("waitSeconds", 25)).attempt()).isEqualTo(2);
  }

  @Test
  void eventBecomesADeadLetterAfterItsLastAttemptAndTheGroupGoesOn() {
    group.put(Map.of("maxAttempts", 2, "retryBaseMillis", 1)).expect(200);
    group.publish("e1");
    assertThat(group.result("nack", group.take())).isEqualTo("SCHEDULED");
    Delivery last = group.take(Map.of("waitSeconds", 25));
    assertThat(last.attempt()).isEqualTo(2);

    assertThat(group.result("nack", last, Map.of("reason", "NO_STOCK"))).isEqualTo("DEAD_LETTERED");

    requireProgress(1, 1, 0);
    assertThat(group.counter("deadLetters")).isEqualTo(1);
    assertThat(group.isPaused()).isFalse();
    assertThat(group.result("ack", last)).isEqualTo("STALE_LEASE");
    group.publish("e2");
    assertThat(group.consume(10)).containsExactly("e2");
  }

  @Test
  void tokenIsInvalidAfterTheGroupWasCreatedAgain() {
    group.publish("e1");
    Delivery old = group.take();
    group.delete().expect(204);
    assertThat(group.settle("ack", old).expect(404).code()).isEqualTo("NOT_FOUND");
    group.put(Map.of()).expect(201);
    Delivery present = group.take();

    assertThat(group.result("ack", old)).isEqualTo("TOKEN_INVALID");

    assertThat(group.result("ack", present)).isEqualTo("ACKED");
  }
}
