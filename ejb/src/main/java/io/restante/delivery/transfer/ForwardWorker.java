package io.restante.delivery.transfer;

import io.restante.delivery.transfer.BatchScheduler.Slot;
import io.restante.engine.notification.ArrivalNotifier;
import io.restante.engine.notification.LongPoll;
import io.restante.engine.resource.ResourceKind;
import io.restante.platform.backoff.SettlementRetry;
import io.restante.queue.service.ReceiveCommand.Received;
import java.time.Clock;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/**
 * Runs the batches of one forward on this node, in up to four loops. If the queue is empty, the
 * last loop waits for new messages, without a thread. If the forward backs off, all loops end, and
 * {@link Forwarders} starts the next one.
 */
final class ForwardWorker {
  private static final int MAX_LOOPS = 4;
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(20);

  private final long queueId;
  private final ForwardBatches batches;
  private final ArrivalNotifier arrivals;
  private final Clock clock;
  private final AtomicInteger loops = new AtomicInteger();
  private final AdaptiveBatchSize size = new AdaptiveBatchSize();
  private volatile Consumer<Consumer<Slot>> threads;
  private volatile ArrivalNotifier.Waiter idle;

  ForwardWorker(long queueId, ForwardBatches batches, ArrivalNotifier arrivals, Clock clock) {
    this.queueId = queueId;
    this.batches = batches;
    this.arrivals = arrivals;
    this.clock = clock;
  }

  /** Starts a loop unless there is one. From now on, the batches count for this peer. */
  void runOn(BatchScheduler scheduler, Optional<String> peer) {
    threads = batch -> scheduler.submit(peer, batch);
    addLoop(1);
  }

  /**
   * Stops listening for the messages of a deleted forward. Running loops end at their next batch.
   */
  void stop() {
    if (idle != null) {
      idle.leave();
    }
    threads = batch -> {};
  }

  private void addLoop(int limit) {
    if (loops.getAndUpdate(running -> running < limit ? running + 1 : running) < limit) {
      submit();
    }
  }

  /** Puts the next batch behind those of other forwards, so that they take turns. */
  private void submit() {
    threads.accept(this::runBatch);
  }

  private void runBatch(Slot slot) {
    ArrivalNotifier.Waiter waiter = arrivals.listen(ResourceKind.QUEUE.resource(queueId));
    Received received = tryBatch(slot).orElse(null);
    if (received == null) {
      loops.decrementAndGet();
    } else if (received.postponed() || !received.leased().isEmpty()) {
      submit();
    } else if (loops.getAndUpdate(running -> Math.max(1, running - 1)) == 1) {
      idle = waiter;
      waiter
          .await(
              received.arrivals(),
              LongPoll.pause(clock.instant(), received.nextDue(), POLL_INTERVAL))
          .thenRun(this::submit);
      return;
    }
    waiter.leave();
  }

  private Optional<Received> tryBatch(Slot slot) {
    try {
      return batches.run(
          queueId,
          size,
          (bytes, full) -> {
            slot.shrinkTo(bytes);
            if (full) {
              addLoop(MAX_LOOPS);
            }
          });
    } catch (RuntimeException | Error failure) {
      SettlementRetry.logUnlessRefused("A batch of a forward", failure);
      return Optional.empty();
    }
  }
}
