package io.restante.delivery.webhook;

import io.restante.platform.database.BoundedSweep;
import io.restante.platform.database.DatabaseErrors;
import io.restante.platform.database.FailureLog;
import io.restante.platform.job.CoalescingTask;
import io.restante.platform.list.ListChunks;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;

/**
 * Gathers the results of calls, and stores them together. The first result is stored at once, and
 * those that follow share the next transaction. A result that is lost, by a crash or a failure of
 * the database, only repeats its call when the event is taken back.
 */
final class CallRecordBuffer {
  private static final String LOG_SUBJECT = "Recording the result of a webhook call";

  /** From this number of results on, the threads that add them also store them. */
  private static final int MAX_WAITING = 5_000;

  private static final long LOCK_TIMEOUT_SECONDS = 60;

  private final Consumer<List<CallRecord>> transaction;
  private final CoalescingTask flushes;
  private final Lock flushing = new ReentrantLock();
  private final BlockingQueue<CallRecord> waiting = new LinkedBlockingQueue<>(MAX_WAITING);

  /** The mailboxes whose successful call is not stored yet. */
  private final Set<Long> woken = ConcurrentHashMap.newKeySet();

  CallRecordBuffer(Consumer<List<CallRecord>> transaction, Executor executor) {
    this.transaction = transaction;
    this.flushes = new CoalescingTask(LOG_SUBJECT, executor, this::flush);
  }

  /** Never throws, because the lanes have further work after it. */
  void add(CallRecord result) {
    if (result.hasWoken()) {
      woken.add(result.called().mailbox().id());
    }
    boolean isAdded = waiting.offer(result);
    while (!isAdded && flush()) {
      isAdded = waiting.offer(result);
    }
    if (!isAdded && !waiting.offer(result)) {
      forget(result);
    } else if (!flushes.request()) {
      flush();
    }
  }

  /** Stores the last call of a mailbox, so that the next check does not repeat it. */
  void flushFor(long mailboxId) {
    if (woken.contains(mailboxId)) {
      flush();
    }
  }

  /** Returns false if no result has waited, or if an earlier flush has not ended in time. */
  private boolean flush() {
    if (!tryLock()) {
      return false;
    }
    try {
      List<CallRecord> all = new ArrayList<>();
      waiting.drainTo(all);
      for (List<CallRecord> batch : ListChunks.of(all, BoundedSweep.BATCH_SIZE)) {
        store(batch);
        batch.forEach(this::forget);
      }
      return !all.isEmpty();
    } finally {
      flushing.unlock();
    }
  }

  private void forget(CallRecord result) {
    if (result.hasWoken()) {
      woken.remove(result.called().mailbox().id());
    }
  }

  /** If one result may have failed the batch, stores each alone. */
  private void store(List<CallRecord> batch) {
    try {
      transaction.accept(batch);
    } catch (RuntimeException failure) {
      FailureLog.failed(LOG_SUBJECT, failure);
      if (batch.size() > 1 && !DatabaseErrors.isOfWholeDatabase(failure)) {
        batch.forEach(result -> store(List.of(result)));
      }
    }
  }

  private boolean tryLock() {
    try {
      return flushing.tryLock(LOCK_TIMEOUT_SECONDS, TimeUnit.SECONDS);
    } catch (InterruptedException stopping) {
      Thread.currentThread().interrupt();
      return false;
    }
  }
}
