package io.restante.platform.job;

import io.restante.platform.database.FailureLog;
import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/**
 * Runs work on another thread after each request. Requests that arrive during a run share the next
 * run. A run that has found work is followed by a pause, so that batches grow under load. On an
 * idle node, a request does not wait.
 */
public final class CoalescingTask {
  private static final Duration PAUSE = Duration.ofMillis(50);

  private final String subject;
  private final Executor executor;
  private final BooleanSupplier work;

  /** The number of requested runs. It is 0 if no run is active. */
  private final AtomicInteger requests = new AtomicInteger();

  /**
   * @param subject names the work in the log, if it fails
   * @param work returns true if it has found something to do
   */
  public CoalescingTask(String subject, Executor executor, BooleanSupplier work) {
    this.subject = subject;
    this.executor = executor;
    this.work = work;
  }

  /** Does not block. Returns false if the executor has stopped. */
  public boolean request() {
    if (requests.getAndIncrement() == 0) {
      try {
        executor.execute(this::runAll);
      } catch (RejectedExecutionException stopping) {
        requests.set(0);
        return false;
      }
    }
    return true;
  }

  private void runAll() {
    int seen;
    do {
      seen = requests.get();
      if (needsPauseAfterRun()) {
        LockSupport.parkNanos(PAUSE.toNanos());
      }
    } while (!requests.compareAndSet(seen, 0));
  }

  private boolean needsPauseAfterRun() {
    try {
      return work.getAsBoolean();
    } catch (RuntimeException failure) {
      FailureLog.failed(subject, failure);
      return true;
    }
  }
}
