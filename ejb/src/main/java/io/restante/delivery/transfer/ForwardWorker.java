package io.restante.delivery.transfer;

import io.restante.delivery.transfer.BatchScheduler.Slot;
import io.restante.engine.notification.ArrivalNotifier;
import io.restante.engine.resource.ResourceKind;
import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import io.restante.platform.backoff.SettlementRetry;
import io.restante.queue.service.ReceiveCommand.Received;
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
  private final AtomicInteger loops = new AtomicInteger();
  private final AdaptiveBatchSize size = new AdaptiveBatchSize();
  private volatile Consumer<Consumer<Slot>> threads;
  private volatile boolean stopped;

  /** The row as {@link Forwarders} has last read it. */
  private volatile Forward latest;

  /** The queue and the forward of the last receive, or null. */
  private volatile SourceQueue source;

  private volatile Wait idle;

  /** A wait for messages, and the row from before its receive. */
  private record Wait(ArrivalNotifier.Waiter waiter, Forward begun) {}

  ForwardWorker(long queueId, ForwardBatches batches, ArrivalNotifier arrivals) {
    this.queueId = queueId;
    this.batches = batches;
    this.arrivals = arrivals;
  }

  /**
   * Starts a loop unless there is one. Ends the wait of a changed forward, so that its grants are
   * checked.
   */
  void runOn(BatchScheduler scheduler, Forward forward) {
    latest = forward;
    threads = batch -> scheduler.submit(Optional.ofNullable(forward.target().peer()), batch);
    Wait wait = idle;
    if (wait != null && hasChanged(wait.begun(), forward)) {
      wait.waiter().complete();
    }
    addLoop(1);
  }

  /**
   * Stops listening for the messages of a deleted forward. Running loops end at their next batch.
   */
  void stop() {
    stopped = true;
    threads = batch -> {};
    if (idle != null) {
      idle.waiter().leave();
    }
  }

  /** Each probe of a failing forward changes its row, and must not cause the next probe. */
  private static boolean hasChanged(Forward before, Forward now) {
    return !before.isSame(now)
        || (before.backOff().revision() != now.backOff().revision()
            && !(before.backOff().isFailing() && now.backOff().isFailing()));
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
    Forward begun = latest;
    ArrivalNotifier.Waiter waiter =
        arrivals.listen(ResourceKind.QUEUE.resource(queueId), begun.runsAs(), this::requireGrants);
    Received received = tryBatch(slot).orElse(null);
    if (received == null) {
      loops.decrementAndGet();
    } else if (received.postponed() || !received.leased().isEmpty()) {
      submit();
    } else if (loops.getAndUpdate(running -> Math.max(1, running - 1)) == 1) {
      await(new Wait(waiter, begun), received);
      return;
    }
    waiter.leave();
  }

  private void await(Wait wait, Received empty) {
    idle = wait;
    // A back-off ends when the last lease is gone, and that is no arrival.
    Duration limit =
        wait.begun().backOff().isFailing() ? POLL_INTERVAL : arrivals.idleWait(POLL_INTERVAL);
    wait.waiter().await(empty.arrivals(), limit, empty.nextDue()).thenRun(this::submit);
    if (stopped) {
      wait.waiter().leave();
    }
  }

  /** A failure ends the wait. The next batch then stores the back-off. */
  private void requireGrants() {
    if (source != null && !batches.hasGrants(source)) {
      throw new RestanteException(ErrorCode.FORBIDDEN, "The forward has lost a grant.");
    }
  }

  private Optional<Received> tryBatch(Slot slot) {
    try {
      return batches.run(
          queueId,
          size,
          (read, bytes, full) -> {
            source = read;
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
