package io.restante.queue.commit;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.engine.resource.MessageVolume;
import io.restante.queue.QueuePolicy;
import io.restante.queue.message.AcknowledgementMark;
import io.restante.queue.message.MessageKey;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

class IntakeTrackerTest {
  private static final MessageVolume ONE = new MessageVolume(1, 100);

  private final IntakeTracker queue = new IntakeTracker(null);

  private static QueueStateSnapshot look(long storedMessages, long storedBytes) {
    return new QueueStateSnapshot(
        true, 1L, "", QueuePolicy.DEFAULT, new MessageVolume(storedMessages, storedBytes));
  }

  @Test
  void lookIsValidForASecond() {
    assertThat(queue.snapshot(0)).isEmpty();
    queue.cacheSnapshot(look(0, 0), -5);

    assertThat(queue.snapshot(999_999_994)).isPresent();
    assertThat(queue.snapshot(999_999_995)).isEmpty();
  }

  @Test
  void sendsSinceTheLookCountTowardsNineTenthsOfEachQuota() {
    QueueStateSnapshot nearlyFull = queue.cacheSnapshot(look(89_998, 0), 0);

    assertThat(
            List.of(
                queue.admit(nearlyFull, ONE),
                queue.admit(nearlyFull, ONE),
                queue.admit(nearlyFull, ONE)))
        .containsExactly(true, true, false);
    queue.release(ONE);
    assertThat(queue.admit(nearlyFull, ONE)).isFalse();
    assertThat(queue.hasUsedSnapshot()).isTrue();
    assertThat(queue.admit(queue.cacheSnapshot(look(89_998, 0), 0), ONE)).isTrue();
    assertThat(queue.admit(queue.cacheSnapshot(look(0, 970_000_000), 0), ONE)).isFalse();
  }

  @Test
  void messagesCountForTheNodeUntilABatchHasSucceeded() {
    QueueStateSnapshot empty = queue.cacheSnapshot(look(0, 0), 0);
    assertThat(queue.admit(empty, new MessageVolume(1, IntakeTracker.MAX_PENDING.bytes() + 1)))
        .isFalse();
    assertThat(queue.admit(empty, IntakeTracker.MAX_PENDING)).isTrue();
    queue.add(new IntakeTracker.FollowUpWork(IntakeTracker.MAX_PENDING, List.of()));

    queue.end(queue.begin(0).orElseThrow(), true);
    assertThat(queue.admit(empty, ONE)).isFalse();
    queue.end(queue.begin(0).orElseThrow(), false);

    assertThat(queue.admit(empty, ONE)).isTrue();
    assertThat(queue.begin(0)).isEmpty();
  }

  @Test
  void commitsShareAFollowUpAndFewFollowUpsRun() {
    queue.add(marks(1));
    assertThat(queue.schedule(0)).contains(Duration.ZERO);
    queue.add(marks(2));
    assertThat(queue.schedule(0)).isEmpty();
    IntakeTracker.FollowUpWork first = queue.begin(0).orElseThrow();
    assertThat(first.marks()).hasSize(3);
    for (int running = 1; running < IntakeTracker.MAX_RUNNING_FOLLOW_UPS; running++) {
      queue.add(marks(1));
      assertThat(queue.begin(0)).isPresent();
    }

    queue.add(marks(IntakeTracker.MAX_MARKS + 1));
    assertThat(queue.schedule(0)).isEmpty();
    assertThat(queue.begin(0)).isEmpty();
    queue.end(first, false);

    assertThat(queue.begin(0).orElseThrow().marks()).hasSize(IntakeTracker.MAX_MARKS);
  }

  @Test
  void followUpsOfABusyQueueKeepTheirDistance() {
    queue.add(marks(1));
    queue.begin(0);
    queue.add(marks(1));
    assertThat(queue.schedule(1_000)).contains(IntakeTracker.FOLLOW_UP_INTERVAL.minusNanos(1_000));
    queue.begin(2_000);

    queue.add(marks(1));

    assertThat(queue.schedule(IntakeTracker.FOLLOW_UP_INTERVAL.toNanos() + 2_000))
        .contains(Duration.ZERO);
  }

  @Test
  void epochEndsOnceAfterItsRows() {
    queue.add(
        new IntakeTracker.FollowUpWork(
            new MessageVolume(IntakeTracker.ROWS_PER_EPOCH, 0), List.of()));
    assertThat(queue.endsEpoch()).isFalse();

    queue.end(queue.begin(0).orElseThrow(), false);

    assertThat(List.of(queue.endsEpoch(), queue.endsEpoch())).containsExactly(true, false);
  }

  private static IntakeTracker.FollowUpWork marks(int number) {
    return new IntakeTracker.FollowUpWork(
        MessageVolume.NONE,
        Collections.nCopies(
            number, new AcknowledgementMark(new MessageKey(1, 1), 1, Instant.EPOCH)));
  }
}
