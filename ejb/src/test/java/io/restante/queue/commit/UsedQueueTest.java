package io.restante.queue.commit;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.queue.QueuePolicy;
import io.restante.queue.message.MessageKey;
import io.restante.queue.message.MessageMark;
import io.restante.resource.Amount;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

class UsedQueueTest {
  private static final Amount ONE = new Amount(1, 100);

  private final UsedQueue queue = new UsedQueue(null);

  private static Look look(long storedMessages, long storedBytes) {
    return new Look(true, 1L, "", QueuePolicy.DEFAULT, new Amount(storedMessages, storedBytes));
  }

  @Test
  void lookIsValidForASecond() {
    assertThat(queue.look(0)).isEmpty();
    queue.saw(look(0, 0), -5);

    assertThat(queue.look(999_999_994)).isPresent();
    assertThat(queue.look(999_999_995)).isEmpty();
  }

  @Test
  void sendsSinceTheLookCountTowardsNineTenthsOfEachQuota() {
    Look nearlyFull = queue.saw(look(89_998, 0), 0);

    assertThat(
            List.of(
                queue.admit(nearlyFull, ONE),
                queue.admit(nearlyFull, ONE),
                queue.admit(nearlyFull, ONE)))
        .containsExactly(true, true, false);
    queue.release(ONE);
    assertThat(queue.admit(nearlyFull, ONE)).isFalse();
    assertThat(queue.hasUsedLook()).isTrue();
    assertThat(queue.admit(queue.saw(look(89_998, 0), 0), ONE)).isTrue();
    assertThat(queue.admit(queue.saw(look(0, 970_000_000), 0), ONE)).isFalse();
  }

  @Test
  void messagesCountForTheNodeUntilABatchHasSucceeded() {
    Look empty = queue.saw(look(0, 0), 0);
    assertThat(queue.admit(empty, new Amount(1, UsedQueue.LIMIT.bytes() + 1))).isFalse();
    assertThat(queue.admit(empty, UsedQueue.LIMIT)).isTrue();
    queue.add(new UsedQueue.Work(UsedQueue.LIMIT, List.of()));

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
    UsedQueue.Work first = queue.begin(0).orElseThrow();
    assertThat(first.marks()).hasSize(3);
    for (int running = 1; running < UsedQueue.MOST_RUNNING; running++) {
      queue.add(marks(1));
      assertThat(queue.begin(0)).isPresent();
    }

    queue.add(marks(UsedQueue.MOST_MARKS + 1));
    assertThat(queue.schedule(0)).isEmpty();
    assertThat(queue.begin(0)).isEmpty();
    queue.end(first, false);

    assertThat(queue.begin(0).orElseThrow().marks()).hasSize(UsedQueue.MOST_MARKS);
  }

  @Test
  void followUpsOfABusyQueueKeepTheirDistance() {
    queue.add(marks(1));
    queue.begin(0);
    queue.add(marks(1));
    assertThat(queue.schedule(1_000)).contains(UsedQueue.INTERVAL.minusNanos(1_000));
    queue.begin(2_000);

    queue.add(marks(1));

    assertThat(queue.schedule(UsedQueue.INTERVAL.toNanos() + 2_000)).contains(Duration.ZERO);
  }

  @Test
  void epochEndsOnceAfterItsRows() {
    queue.add(new UsedQueue.Work(new Amount(UsedQueue.EPOCH_ROWS, 0), List.of()));
    assertThat(queue.endsEpoch()).isFalse();

    queue.end(queue.begin(0).orElseThrow(), false);

    assertThat(List.of(queue.endsEpoch(), queue.endsEpoch())).containsExactly(true, false);
  }

  private static UsedQueue.Work marks(int number) {
    return new UsedQueue.Work(
        Amount.NONE,
        Collections.nCopies(number, new MessageMark(new MessageKey(1, 1), 1, Instant.EPOCH)));
  }
}
