package io.restante.delivery.push;

import static io.restante.delivery.push.ManualClock.START;
import static io.restante.queue.MessageState.ACKED;
import static io.restante.queue.MessageState.DEAD_LETTERED;
import static io.restante.queue.MessageState.READY;
import static org.assertj.core.api.Assertions.assertThat;

import io.restante.delivery.push.FakeEndpoint.Call;
import io.restante.platform.backoff.Failing;
import io.restante.platform.http.HttpFailure;
import io.restante.queue.message.QueueMessage;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** When a back-off begins, who sends its probe, and when it ends. */
class PushWorkerBackOffTest extends PushWorkerCase {

  @Test
  void tenNacksInARowBeginABackOffWhoseProbesCostNoAttempt() {
    endpoint.answering(500);
    push(30, 1);
    assertThat(rig.failing(queue).nextAt()).isEqualTo(START.plusSeconds(1));
    assertThat(endpoint.calls()).hasSize(10);

    rig.pass(1);
    assertThat(rig.failing(queue).nextAt()).isEqualTo(START.plusSeconds(3));
    assertThat(endpoint.calls()).hasSize(11);

    endpoint.answering(204);
    rig.pass(2);
    assertThat(queue.in(DEAD_LETTERED)).hasSize(10);
    assertThat(queue.in(ACKED)).hasSize(20);
    assertThat(rig.failing(queue)).isNull();
  }

  @Test
  void successBetweenNacksPreventsABackOff() {
    endpoint.handling(call -> call.answer(call.messageId().endsWith("9") ? 204 : 500));

    push(30, 1);

    assertThat(queue.in(ACKED)).containsExactly("m9", "m19", "m29");
    assertThat(rig.failing(queue)).isNull();
  }

  @Test
  void endpointThatIsUnavailableForTenMinutesParksNothing() {
    endpoint.handling(call -> call.fail(HttpFailure.CONNECT_FAILED));
    push(100, 8);

    int now = 0;
    for (int second : List.of(1, 3, 7, 15, 31, 63, 127, 255, 511, 811)) {
      assertThat(rig.failing(queue))
          .isEqualTo(new Failing("CONNECT_FAILED", START, START.plusSeconds(second)));
      assertThat(queue.inFlight()).isZero();
      int leases = queue.leases();
      rig.pass(second - now - 1);
      assertThat(queue.leases()).as("leases before second %d", second).isEqualTo(leases);
      if (second == 811) {
        endpoint.calls().clear();
        endpoint.answering(204);
      }
      rig.pass(1);
      now = second;
    }

    assertThat(endpoint.calls()).hasSize(100);
    assertThat(queue.in(ACKED)).hasSize(100);
    assertThat(queue.messages()).map(QueueMessage::attempts).containsOnly(1);
  }

  /** With TLS 1.3, a client learns of a refused handshake only after it has sent its request. */
  @Test
  void failureOfTlsAfterTheRequestCountsNoAttempt() {
    endpoint.handling(call -> call.fail(HttpFailure.TLS_FAILED));

    push(1, 1);

    assertThat(rig.failing(queue).code()).isEqualTo("TLS_FAILED");
    assertThat(queue.in(READY)).containsExactly("m0");
  }

  @Test
  void callsThatFailTogetherCountOnce() {
    push(4, 4);

    endpoint.answering(503);
    rig.run();

    assertThat(rig.failing(queue).nextAt()).isEqualTo(START.plusSeconds(1));
    assertThat(queue.in(READY)).hasSize(4);
  }

  @Test
  void retryAfterOfALaterAnswerExtendsTheWait() {
    push(2, 2);
    endpoint.callOf("m0").answer(503);
    rig.run();

    endpoint.callOf("m1").answer(429, Duration.ofMinutes(50));
    rig.run();

    assertThat(rig.failing(queue).nextAt()).isEqualTo(START.plus(Duration.ofMinutes(50)));
  }

  @Test
  void successOfAnEarlierCallDoesNotEndABackOff() {
    push(2, 2);
    endpoint.callOf("m0").answer(429, Duration.ofSeconds(20));
    rig.run();

    endpoint.callOf("m1").answer(204);
    rig.run();

    assertThat(queue.in(ACKED)).containsExactly("m1");
    assertThat(rig.failing(queue).nextAt()).isEqualTo(START.plusSeconds(20));
  }

  /** The other node waits for a message, and has not read the back-off yet. */
  @Test
  void otherNodeDoesNotSendAReleasedMessageDuringTheBackOff() {
    rig.startNode(8);
    push(1, 1);

    endpoint.callOf("m0").answer(503);
    rig.runUntil(() -> queue.inFlight() == 0);
    assertThat(rig.failing(queue)).as("the back-off at the release").isNotNull();
    rig.run();

    assertThat(queue.leases()).isEqualTo(2);
    assertThat(endpoint.calls()).hasSize(1);
    assertThat(queue.in(READY)).containsExactly("m0");
  }

  @Test
  void oneOfTwoNodesProbesWithOneMessageAndItsSuccessResumesBoth() {
    beginBackOff(20);
    rig.startNode(8);

    rig.pass(30);
    assertThat(endpoint.calls()).hasSize(1);
    assertThat(queue.inFlight()).isEqualTo(1);

    endpoint.calls().get(0).answer(204);
    rig.run();
    rig.tickAndRun();
    assertThat(rig.failing(queue)).isNull();
    assertThat(endpoint.inFlight()).hasSize(8);
  }

  @Test
  void probeThatIsRefusedForGoodEndsTheBackOff() {
    beginBackOff(3);
    rig.pass(1);

    endpoint.callOf("m0").answer(422);
    rig.run();

    assertThat(rig.failing(queue)).isNull();
    assertThat(endpoint.inFlight()).map(Call::messageId).containsExactly("m1", "m2");
  }

  @Test
  void failureOfAProbeDoesNotCountForNewSettings() {
    beginBackOff(1);
    rig.pass(1);
    rig.put(queue, OTHER_URL, 4);

    endpoint.callOf("m0").answer(503);
    rig.run();

    assertThat(rig.failing(queue)).isNull();
    assertThat(endpoint.callOf("m0").url()).isEqualTo(OTHER_URL);
  }

  @Test
  void backOffEndsWhenNoMessageIsLeft() {
    beginBackOff(1);

    queue.consume("m0");
    rig.pass(1);

    assertThat(rig.failing(queue)).isNull();
    assertThat(endpoint.calls()).isEmpty();
  }

  @Test
  void backOffStaysWhileItsLastMessageIsInFlight() {
    push(2, 2);
    endpoint.callOf("m0").answer(503);
    rig.run();

    queue.consume("m0");
    rig.pass(1);

    assertThat(rig.failing(queue)).isNotNull();
  }

  @Test
  void principalThatLosesAGrantGetsNothingUntilItHasItAgain() {
    endpoint.answering(204);
    push(0, 4);

    queue.granted = false;
    queue.send(1);
    rig.run();
    assertThat(rig.failing(queue).code()).isEqualTo("FORBIDDEN");
    assertThat(queue.leases()).isZero();

    queue.granted = true;
    rig.pass(1);
    assertThat(queue.in(ACKED)).containsExactly("m0");
    assertThat(rig.failing(queue)).isNull();
  }

  @Test
  void gaugeCountsThePushesThatBackOff() {
    endpoint.handling(call -> call.answer(call.url().equals(URL) ? 204 : 503));
    for (int i = 0; i < 4; i++) {
      MemoryQueue other = rig.newQueue(1);
      other.send(1);
      rig.put(other, OTHER_URL, 1);
    }
    push(1, 1);

    rig.tickAndRun();

    assertThat(node.meters().get("restante_push_failing").gauge().value()).isEqualTo(4);
  }

  /** Begins a back-off of one second. Later calls stay in flight. */
  private void beginBackOff(int messages) {
    endpoint.answering(503);
    push(messages, 4);
    endpoint.holding();
    endpoint.calls().clear();
  }
}
