package io.restante.platform.flush;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeoutException;

/**
 * Lets concurrent callers share a flush that begins after their calls. One flush runs at a time,
 * unless it stalls. It runs on a thread of the executor, so it is outside the transactions of its
 * callers, and a hanging disk holds them only until their timeout.
 */
final class SharedFlushes {
  private final Callable<Long> flush;
  private final Executor executor;
  private final Duration stallTime;
  private final Duration timeout;

  /** The result of the flush that has not begun yet, or null. */
  private CompletableFuture<Long> next;

  private CountDownLatch endOfLast = new CountDownLatch(0);

  /** A flush has failed, or has not ended in time. */
  static final class FailedException extends Exception {
    private static final long serialVersionUID = 1L;

    private FailedException(Throwable cause) {
      super(cause);
    }
  }

  /**
   * @param stallTime after this time, the next flush no longer waits for the running one
   */
  SharedFlushes(Callable<Long> flush, Executor executor, Duration stallTime, Duration timeout) {
    this.flush = flush;
    this.executor = executor;
    this.stallTime = stallTime;
    this.timeout = timeout;
  }

  /** Waits for the next flush, and returns its result. */
  long await() throws FailedException {
    try {
      return join().get(timeout.toMillis(), MILLISECONDS);
    } catch (ExecutionException failure) {
      throw new FailedException(failure.getCause());
    } catch (TimeoutException | RejectedExecutionException failure) {
      throw new FailedException(failure);
    } catch (InterruptedException interruption) {
      Thread.currentThread().interrupt();
      throw new FailedException(interruption);
    }
  }

  synchronized CompletableFuture<Long> join() {
    if (next == null) {
      CountDownLatch previous = endOfLast;
      CountDownLatch end = new CountDownLatch(1);
      CompletableFuture<Long> result = new CompletableFuture<>();
      executor.execute(() -> run(previous, result, end));
      next = result;
      endOfLast = end;
    }
    return next;
  }

  private void run(CountDownLatch previous, CompletableFuture<Long> result, CountDownLatch end) {
    try {
      try {
        var unused = previous.await(stallTime.toMillis(), MILLISECONDS);
      } finally {
        closeNext();
      }
      result.complete(flush.call());
    } catch (Exception failure) {
      result.completeExceptionally(failure);
    } finally {
      end.countDown();
    }
  }

  /** A later caller may have seen a commit that this flush lacks. */
  private synchronized void closeNext() {
    next = null;
  }
}
