package io.restante.delivery.transfer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
class BatchSchedulerTest {
  private static final int FULL = SourceQueue.BATCH_BYTES;

  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final AtomicInteger started = new AtomicInteger();
  private final Semaphore received = new Semaphore(0);
  private final Semaphore answers = new Semaphore(0);
  private final BatchScheduler scheduler =
      new BatchScheduler(
          batch -> {
            started.incrementAndGet();
            threads.execute(batch);
          });

  @AfterEach
  void endBatches() {
    answers.release(1_000);
  }

  @Test
  void silentPeerLeavesThreadsToOthersUpToTheLimitOfTheNode() throws InterruptedException {
    submit("silent", 20, 1);
    requireStarted(16);

    List.of("a", "b", "c", "d").forEach(peer -> submit(peer, 16, 1));
    requireStarted(48);

    answers.release();
    requireStarted(1);
  }

  @Test
  void silentPeerLeavesBytesToOthersUpToTheLimitOfTheNode() throws InterruptedException {
    submit("silent", 20, FULL);
    requireStarted(8);

    List.of("a", "b").forEach(peer -> submit(peer, 6, FULL));
    requireStarted(8);

    answers.release();
    requireStarted(1);
  }

  @Test
  void batchThatFailsLeavesItsRoomToTheNext() {
    List<Runnable> tasks = new ArrayList<>();
    BatchScheduler manual = new BatchScheduler(tasks::add);
    for (int i = 0; i < 9; i++) {
      manual.submit(
          Optional.empty(),
          slot -> {
            throw new IllegalStateException();
          });
    }
    assertThat(tasks).hasSize(8);

    assertThatIllegalStateException().isThrownBy(tasks.get(0)::run);

    assertThat(tasks).hasSize(9);
  }

  private void submit(String peer, int batches, int bytes) {
    for (int i = 0; i < batches; i++) {
      scheduler.submit(
          Optional.of(peer),
          slot -> {
            slot.shrinkTo(bytes);
            received.release();
            answers.acquireUninterruptibly();
          });
    }
  }

  /** Requires that exactly this number of further batches start and wait for their answers. */
  private void requireStarted(int batches) throws InterruptedException {
    received.acquire(batches);
    assertThat(started.getAndSet(0)).isEqualTo(batches);
  }
}
