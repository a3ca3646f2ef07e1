package io.restante.engine.notification;

import static io.restante.engine.notification.SimulatedNode.LONG;
import static io.restante.engine.notification.SimulatedNode.STEP;
import static org.assertj.core.api.Assertions.assertThat;

import io.restante.access.Caller;
import io.restante.engine.resource.ResourceId;
import io.restante.engine.resource.ResourceKind;
import io.restante.error.NotFoundException;
import java.lang.ref.WeakReference;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

class ArrivalNotifierTest {
  private static final ResourceId TOPIC = ResourceKind.TOPIC.resource(7);
  private static final ResourceId QUEUE = ResourceKind.QUEUE.resource(7);

  private final SimulatedNode node = new SimulatedNode(new SimulatedNode.Tables());
  private final ArrivalNotifier arrivals = node.arrivals;

  @Test
  void suspensionEndsThePollsThatHaveBegun() {
    LongPoll earlier = poll();
    CompletableFuture<Boolean> arrival = node.await(QUEUE);

    arrivals.endWaits();

    assertThat(arrival).isCompleted();
    assertThat(earlier.waits()).isFalse();
    assertThat(poll().waits()).as("a client that polls again does not spin").isTrue();
  }

  @Test
  void longWaitsEndWithTheSwitch() {
    assertThat(arrivals.idleWait(STEP)).isGreaterThan(LONG);
    LongPoll earlier = poll();
    CompletableFuture<Boolean> arrival = node.await(QUEUE);

    node.switchedOn = false;
    arrivals.dispatchChanged();

    assertThat(arrival).isCompletedWithValue(true);
    assertThat(earlier.waits()).isFalse();
    assertThat(arrivals.idleWait(STEP)).isEqualTo(STEP);
  }

  @Test
  void commitNotifiesOnlyTheConsumersOfItsResource() {
    CompletableFuture<Boolean> ofTheTopic = node.await(TOPIC);
    CompletableFuture<Boolean> ofTheQueue = node.await(QUEUE);

    arrivals.committed(QUEUE);

    assertThat(ofTheQueue).isCompletedWithValue(true);
    assertThat(ofTheTopic).isNotDone();
  }

  @Test
  void resourceIsBlockedWhileAConsumerWaitsWithoutHavingDrainedIt() {
    ArrivalNotifier.Waiter drained = arrivals.listen(QUEUE);
    ArrivalNotifier.Waiter first = arrivals.listen(QUEUE);
    ArrivalNotifier.Waiter second = arrivals.listen(QUEUE);
    drained.setDrained(true);
    drained.await(1, LONG);
    assertThat(arrivals.isBlocked(QUEUE)).isFalse();

    first.await(1, LONG);
    second.await(1, LONG).toCompletableFuture().cancel(false);
    first.leave();
    first.leave();
    assertThat(arrivals.isBlocked(QUEUE)).isTrue();
    assertThat(arrivals.isBlocked(TOPIC)).isFalse();

    second.complete();
    assertThat(arrivals.isBlocked(QUEUE)).isFalse();
  }

  @Test
  void drainedWaiterHasFoundNoMessageAndIsNotNotifiedYet() {
    ArrivalNotifier.Waiter drained = arrivals.listen(QUEUE);
    arrivals.listen(QUEUE).await(1, LONG);
    drained.setDrained(true);
    assertThat(arrivals.drainedWaiter(QUEUE)).as("one is blocked, and one still reads").isEmpty();

    drained.await(1, LONG);
    assertThat(arrivals.drainedWaiter(QUEUE)).contains(drained);
    assertThat(arrivals.drainedWaiter(TOPIC)).isEmpty();

    drained.complete();
    assertThat(arrivals.drainedWaiter(QUEUE)).isEmpty();
  }

  @Test
  void commitBetweenReadAndWaitIsNotMissed() {
    ArrivalNotifier.Waiter waiter = arrivals.listen(QUEUE);
    arrivals.committed(QUEUE);

    assertThat(waiter.await(1, LONG)).isCompletedWithValue(true);
  }

  @Test
  void dueTimeIsANotificationAndATimeoutIsNone() {
    assertThat(arrivals.listen(QUEUE).await(1, LONG, Instant.EPOCH).toCompletableFuture().join())
        .isTrue();
    assertThat(arrivals.listen(QUEUE).await(1, Duration.ZERO).toCompletableFuture().join())
        .isFalse();
    assertThat(arrivals.hasWaiters()).isFalse();
  }

  @Test
  void waiterThatLeavesIsKeptByNoTimerAndNoCheck() {
    WeakReference<ArrivalNotifier.Waiter> left = waitAndLeave();

    Awaitility.await()
        .until(
            () -> {
              System.gc();
              return left.refersTo(null);
            });

    assertThat(arrivals.hasWaiters()).isFalse();
  }

  private WeakReference<ArrivalNotifier.Waiter> waitAndLeave() {
    ArrivalNotifier.Waiter waiter = arrivals.listen(QUEUE, new Caller("p"), () -> {});
    CompletionStage<Boolean> end = waiter.await(1, LONG);
    waiter.leave();
    assertThat(end).isCompletedWithValue(false);
    return new WeakReference<>(waiter);
  }

  @Test
  void pollReadsAtTheEndOfItsTimeOnlyForARefusalOrWithoutTheSwitch() {
    assertThat(repeat(poll(), false, () -> {})).isEqualTo("empty");
    assertThat(repeat(poll(), true, () -> {})).isEqualTo("read");
    assertThat(repeat(poll(), false, ArrivalNotifierTest::refuse)).isEqualTo("read");

    node.switchedOn = false;

    assertThat(repeat(poll(), false, () -> {})).isEqualTo("read");
  }

  @Test
  void manyEmptyRoundsShortenALongWait() {
    LongPoll poll = poll();
    for (int round = 0; round < LongPoll.MAX_ROUNDS_OF_LONG_WAIT; round++) {
      assertThat(poll.left()).isGreaterThan(LongPoll.SHORTENED_WAIT);
      repeat(poll, true, () -> {});
    }

    assertThat(poll.left()).isLessThanOrEqualTo(LongPoll.SHORTENED_WAIT);
  }

  private static void refuse() {
    throw new NotFoundException();
  }

  private static String repeat(LongPoll poll, boolean notified, Runnable check) {
    return poll.repeatIfNotified(
            CompletableFuture.completedStage(notified),
            check,
            () -> CompletableFuture.completedStage("read"),
            () -> "empty")
        .toCompletableFuture()
        .join();
  }

  private LongPoll poll() {
    return new LongPoll(LONG, () -> true, Runnable::run, arrivals);
  }
}
