package io.restante.delivery.push;

import static io.restante.queue.MessageState.ACKED;
import static io.restante.queue.MessageState.DEAD_LETTERED;
import static io.restante.queue.MessageState.READY;
import static org.assertj.core.api.Assertions.assertThat;

import io.restante.delivery.push.FakeEndpoint.Call;
import io.restante.delivery.webhook.WebhookUrl;
import io.restante.platform.backoff.BackOff;
import io.restante.queue.message.QueueMessage;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A stop, a change or a deletion of a push, at each moment of its receive and its calls. */
class PushWorkerChangesTest extends PushWorkerCase {

  /** The moments before the first call. */
  enum Moment {
    WAITS_FOR_A_MESSAGE,
    WAITS_FOR_A_SLOT,
    RECEIVE_IS_NOT_COMMITTED,
    MESSAGES_ARE_LEASED
  }

  @ParameterizedTest
  @EnumSource(Moment.class)
  void stopBeforeACallSendsNothingAndCountsNoAttempt(Moment moment) {
    at(moment, node::stop);

    requireUntouchedMessages();
  }

  @ParameterizedTest
  @EnumSource(Moment.class)
  void lossOfAGrantBeforeACallSendsNothing(Moment moment) {
    at(moment, () -> queue.granted = false);

    requireUntouchedMessages();
  }

  @ParameterizedTest
  @EnumSource(Moment.class)
  void deletionBeforeACallSendsNothingAndCountsNoAttempt(Moment moment) {
    at(moment, () -> rig.store.deletePushOf(queue));

    requireUntouchedMessages();
  }

  @ParameterizedTest
  @EnumSource(Moment.class)
  void changeBeforeACallSendsEachMessageToTheNewUrl(Moment moment) {
    at(moment, () -> rig.put(queue, OTHER_URL, 4));

    assertThat(endpoint.calls()).map(Call::url).containsExactly(OTHER_URL, OTHER_URL);
    assertThat(queue.messages()).map(QueueMessage::attempts).containsOnly(1);
  }

  @ParameterizedTest
  @EnumSource(Moment.class)
  void pushThatHasTheSameIdAfterARestoreGetsNoMessageOfTheEarlierOne(Moment moment) {
    MemoryQueue other = rig.newQueue(1);
    endpoint.answering(204);

    at(moment, () -> restoreAndPush(other));
    queue.send(1);
    rig.pass(2);
    assertThat(endpoint.calls()).map(Call::url).isEmpty();
    assertThat(queue.messages()).map(QueueMessage::attempts).containsOnly(0);

    other.send(1);
    rig.run();
    assertThat(other.in(ACKED)).containsExactly("m0");
  }

  @ParameterizedTest
  @EnumSource(Moment.class)
  void pushThatIsCreatedAgainAfterARestoreSendsNothingToTheEarlierUrl(Moment moment) {
    at(moment, () -> restoreAndPush(queue));
    rig.tickAndRun();

    assertThat(endpoint.calls()).map(Call::url).containsExactly(OTHER_URL, OTHER_URL);
  }

  @ParameterizedTest
  @ValueSource(ints = {204, 503})
  void answerAfterARestoreDoesNotCountForThePushThatNowHasTheId(int status) {
    MemoryQueue other = rig.newQueue(1);
    push(2, 1);
    restoreAndPush(other);
    BackOff before = rig.store.pushOf(other).orElseThrow().backOff();

    endpoint.answering(status);
    rig.run();

    assertThat(rig.store.pushOf(other).orElseThrow().backOff()).isEqualTo(before);
    assertThat(endpoint.calls()).map(Call::url).containsExactly(URL);
  }

  @Test
  void stopKeepsTheSlotOfACallUntilItsMessageIsSettled() {
    push(3, 2);
    node.stop();

    endpoint.callOf("m0").answer(204);
    rig.run();
    assertThat(node.usedSlots()).isEqualTo(1);
    endpoint.callOf("m1").answer(500);
    rig.runUntil(() -> node.usedSlots() == 0);

    assertThat(queue.messages())
        .map(QueueMessage::state)
        .containsExactly(ACKED, DEAD_LETTERED, READY);
    rig.pass(1);
    assertThat(queue.leases()).isEqualTo(2);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void callsOfADeletedPushAreSettledAndNoOtherBegins(boolean timerWasFirst) {
    push(5, 3);
    rig.store.deletePushOf(queue);
    if (timerWasFirst) {
      rig.tickAndRun();
    }

    endpoint.callOf("m0").answer(204);
    endpoint.callOf("m1").answer(422);
    endpoint.callOf("m2").answer(503);
    rig.run();

    assertThat(queue.messages())
        .map(QueueMessage::state)
        .containsExactly(ACKED, DEAD_LETTERED, READY, READY, READY);
    assertThat(endpoint.calls()).hasSize(3);
  }

  @Test
  void callsToTheEarlierUrlAreSettledAndBeginNoBackOff() {
    push(2, 2);
    rig.put(queue, OTHER_URL, 2);
    rig.tickAndRun();

    endpoint.callOf("m0").answer(204);
    endpoint.callOf("m1").answer(503);
    rig.run();

    assertThat(queue.in(ACKED)).containsExactly("m0");
    assertThat(endpoint.callOf("m1").url()).isEqualTo(OTHER_URL);
    assertThat(rig.failing(queue)).isNull();
  }

  @Test
  void lowerConcurrencyHoldsAsTheCallsEnd() {
    push(10, 3);
    rig.put(queue, URL, 1);
    rig.tickAndRun();

    endpoint.callOf("m0").answer(204);
    endpoint.callOf("m1").answer(204);
    rig.run();
    assertThat(endpoint.inFlight()).map(Call::messageId).containsExactly("m2");

    endpoint.callOf("m2").answer(204);
    rig.run();
    assertThat(endpoint.inFlight()).map(Call::messageId).containsExactly("m3");
  }

  /**
   * Makes a change while the push is about to send two messages. The timer does not run after it.
   */
  private void at(Moment moment, Runnable change) {
    rig.put(queue, URL, 4);
    switch (moment) {
      case WAITS_FOR_A_MESSAGE -> {
        rig.tickAndRun();
        change.run();
        queue.send(2);
      }
      case WAITS_FOR_A_SLOT -> {
        String host = WebhookUrl.parse(URL).hostAndPort();
        assertThat(node.slots().take(host, 4)).isCompletedWithValue(4);
        queue.send(2);
        rig.tickAndRun();
        assertThat(queue.leases()).isZero();
        change.run();
        node.slots().giveBack(host, 4);
      }
      case RECEIVE_IS_NOT_COMMITTED -> {
        queue.send(2);
        rig.tick(0);
        rig.runUntil(() -> rig.machine.database().waiting() > 0);
        change.run();
      }
      case MESSAGES_ARE_LEASED -> {
        queue.send(2);
        rig.tick(0);
        rig.runUntil(() -> queue.inFlight() == 2);
        change.run();
      }
    }
    rig.run();
  }

  private void restoreAndPush(MemoryQueue source) {
    rig.machine.clock().advance(Duration.ofMillis(1));
    rig.store.restoreEmpty();
    rig.put(source, OTHER_URL, 4);
  }

  private void requireUntouchedMessages() {
    assertThat(endpoint.calls()).isEmpty();
    assertThat(queue.in(READY)).containsExactly("m0", "m1");
    assertThat(queue.messages()).map(QueueMessage::attempts).containsOnly(0);
    assertThat(node.usedSlots()).isZero();
  }
}
