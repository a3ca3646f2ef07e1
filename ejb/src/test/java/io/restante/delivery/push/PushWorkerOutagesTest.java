package io.restante.delivery.push;

import static io.restante.queue.MessageState.ACKED;
import static io.restante.queue.MessageState.DEAD_LETTERED;
import static org.assertj.core.api.Assertions.assertThat;

import io.restante.platform.backoff.SendReport;
import io.restante.platform.http.HttpFailure;
import io.restante.queue.message.QueueMessage;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** An outage costs no attempts, and failing messages neither hold up others nor stay for ever. */
class PushWorkerOutagesTest extends PushWorkerCase {
  private final MemoryQueue source = rig.newQueue(5);

  @ParameterizedTest
  @CsvSource({
    "30, 500, 1",
    "12, 500, 8",
    "1000, 500, 4",
    "30, 504, 4",
    "1000, 502, 4",
    "30, 410, 1"
  })
  void goodMessageArrivesWithinAMinuteBehindFailingOnes(int failing, int status, int concurrency) {
    String good = "m" + failing;
    endpoint.handling(call -> call.answer(call.messageId().equals(good) ? 204 : status));
    start(failing + 1, concurrency);

    assertThat(secondsUntil(() -> source.in(ACKED).contains(good))).isLessThan(45);
  }

  @Test
  void messagesThatFailWhileAnotherPassesUseUpTheirAttempts() {
    endpoint.handling(call -> call.answer(call.messageId().equals("m30") ? 204 : 500));
    start(31, 4);

    assertThat(secondsUntil(() -> source.in(DEAD_LETTERED).size() == 30)).isLessThan(60);
    assertThat(rig.failing(source)).isNull();
  }

  @Test
  void messageThatPassesEndsTheBackOffAlthoughARoundHasEndedDuringItsCall() {
    endpoint.handling(
        call -> {
          if (!call.messageId().equals("m30")) {
            call.answer(500);
          }
        });
    start(31, 4);
    secondsUntil(() -> !endpoint.inFlight().isEmpty());
    rig.store.apply(rig.store.all().get(0), SendReport.failed("HTTP_500", null));

    endpoint.callOf("m30").answer(204);
    rig.runUntil(() -> source.in(ACKED).contains("m30"));

    assertThat(rig.failing(source)).isNull();
  }

  @Test
  void newMessageDoesNotWaitForTheEndOfALongBackOff() {
    endpoint.handling(call -> call.answer(call.messageId().equals("m30") ? 204 : 500));
    start(30, 4);
    rig.pass(600);

    source.send(1);

    assertThat(secondsUntil(() -> source.in(ACKED).contains("m30"))).isLessThanOrEqualTo(10);
  }

  @ParameterizedTest
  @ValueSource(ints = {502, 504, 410})
  void outageBehindAProxyCostsNoAttempt(int status) {
    endpoint.answering(status);
    start(3, 4);
    assertThat(rig.failing(source).code()).isEqualTo("HTTP_" + status);

    rig.pass(3_600);
    assertThat(endpoint.calls()).as("each message twice in a minute").hasSizeLessThan(400);
    endpoint.answering(204);

    assertThat(secondsUntil(source::isDrained)).isLessThanOrEqualTo(40);
    assertThat(source.in(ACKED)).hasSize(3);
    assertThat(source.messages()).map(QueueMessage::attempts).containsOnly(1);
  }

  @ParameterizedTest
  @ValueSource(ints = {502, 410})
  void outageCostsNoAttemptOfASingleMessage(int status) {
    endpoint.answering(status);
    start(1, 4);

    rig.pass(3_600);

    assertThat(source.message("m0").attempts()).isZero();
  }

  @ParameterizedTest
  @EnumSource(names = {"TIMEOUT", "CONNECTION_FAILED"})
  void endpointThatStopsAnsweringParksNothingForMinutes(HttpFailure failure) {
    endpoint.handling(call -> call.fail(failure));
    start(3, 4);

    rig.pass(240);

    assertThat(source.in(DEAD_LETTERED)).isEmpty();
  }

  @Test
  void singleMessageThatAlwaysCauses504IsParked() {
    endpoint.answering(504);
    start(1, 4);

    assertThat(secondsUntil(source::isDrained)).isBetween(120, 180);
    assertThat(source.message("m0").reason()).isEqualTo("HTTP_504");
  }

  @ParameterizedTest
  @ValueSource(ints = {502, 504, 410})
  void messageThatFailsAtAProxyIsParkedWhileOthersPass(int status) {
    endpoint.handling(call -> call.answer(call.messageId().equals("m0") ? status : 204));
    start(1, 4);

    for (int second = 0; second < 30; second++) {
      source.send(1);
      rig.pass(1);
    }

    assertThat(source.in(DEAD_LETTERED)).containsExactly("m0");
    assertThat(source.in(ACKED)).hasSize(30);
  }

  @Test
  void fewFailingMessagesFollowThePolicyOfTheirQueue() {
    endpoint.answering(500);
    start(9, 4);

    assertThat(secondsUntil(source::isDrained)).isEqualTo(15);
  }

  @Test
  void sourceWithOnlyFailingMessagesIsEmptiedSlowly() {
    endpoint.answering(500);
    start(12, 4);

    rig.pass(300);
    assertThat(source.in(DEAD_LETTERED)).isEmpty();

    assertThat(secondsUntil(source::isDrained)).isLessThan(2 * 3_600);
  }

  @Test
  void refusedConnectionAfterALongDoubtBeginsWithTheShortestWait() {
    endpoint.answering(502);
    start(3, 4);
    rig.pass(3_000);

    endpoint.handling(call -> call.fail(HttpFailure.CONNECT_FAILED));
    secondsUntil(() -> rig.failing(source).code().equals("CONNECT_FAILED"));

    assertThat(rig.failing(source).nextAt())
        .isEqualTo(rig.machine.clock().instant().plusSeconds(1));
  }

  @Test
  void callThatTakesLongerThanALeaseKeepsItsMessage() {
    source.send(1);
    rig.put(source, new PushRequest(URL, null, 600, null, null, null, null));
    rig.tickAndRun();

    rig.pass(599);
    endpoint.callOf("m0").answer(204);
    rig.run();

    assertThat(endpoint.calls()).hasSize(1);
    assertThat(source.in(ACKED)).containsExactly("m0");
  }

  private void start(int messages, int concurrency) {
    source.send(messages);
    rig.put(source, URL, concurrency);
    rig.tickAndRun();
  }

  private int secondsUntil(BooleanSupplier condition) {
    int seconds = 0;
    for (; !condition.getAsBoolean(); seconds++) {
      assertThat(seconds).as("the seconds of the wait").isLessThan(10_000);
      rig.pass(1);
    }
    return seconds;
  }
}
