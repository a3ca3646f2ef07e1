package io.restante.delivery.webhook;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A gateway answers 200 calls a second. The mailboxes of a broadcast begin at 1,000,000. */
class BroadcastLanesTest {
  private static final long FIRST = 1_000_000;

  private final GatewayRig rig = new GatewayRig();

  @AfterEach
  void close() {
    rig.close();
  }

  @Test
  void wakeUpDoesNotWaitBehindABroadcast() {
    rig.broadcast(FIRST, FIRST + 2_500);
    rig.pass(Duration.ofSeconds(1));

    assertThat(rig.timeToWake(1)).isLessThanOrEqualTo(Duration.ofMillis(40));
  }

  @Test
  void singleEnvelopeTakesItsMailboxOutOfABroadcast() {
    rig.broadcast(FIRST, FIRST + 400);

    assertThat(rig.timeToWake(FIRST + 399)).isLessThanOrEqualTo(Duration.ofMillis(40));

    rig.pass(Duration.ofSeconds(3));
    assertThat(rig.calls()).isEqualTo(400);
  }

  @Test
  void broadcastAloneGetsAllCallsAndIsNotPostponedAtFirst() {
    rig.broadcast(FIRST, FIRST + 1_500);

    rig.pass(Duration.ofMillis(7_500));

    assertThat(rig.calls()).isEqualTo(1_500);
    assertThat(rig.postponements()).isZero();
  }

  @Test
  void broadcastGetsAQuarterBesideABacklog() {
    LongStream.range(0, 200).forEach(rig::submit);
    rig.broadcast(FIRST, FIRST + 200);

    rig.pass(Duration.ofMillis(990));

    assertThat(rig.calls()).isEqualTo(200);
    assertThat(
            LongStream.range(FIRST, FIRST + 200)
                .filter(mailbox -> !rig.callsFor(mailbox).isEmpty()))
        .hasSize(50);
  }

  /** So it leaves the published events to the broadcasts of other hosts. */
  @Test
  void broadcastToASlowGatewayIsPostponedAfterTenSecondsAndStillWakesAll() {
    rig.answer(
        mailbox -> new GatewayRig.Answer(WebhookLanes.Result.SUCCESS, Duration.ofSeconds(1)));
    rig.broadcast(FIRST, FIRST + 200);

    rig.pass(Duration.ofSeconds(11));
    assertThat(rig.postponements()).isGreaterThan(100);
    assertThat(rig.timeToWake(1)).isLessThanOrEqualTo(Duration.ofSeconds(1));

    rig.pass(Duration.ofSeconds(50));
    assertThat(rig.calls()).isEqualTo(201);
  }
}
