package io.restante.platform.database;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * Lets concurrent reads share their statements. One batch is read at a time, unless it stalls. The
 * next batch has the requests that arrive until then, so each read begins after its request. No
 * batch waits to become larger.
 *
 * <p>The thread that has read a batch also completes its results, while another thread reads the
 * next batch. So the threads of the executor limit the number of batches in memory.
 */
public final class ReadBatcher<Q, R> {
  private final Function<List<Q>, List<R>> reader;
  private final Executor executor;
  private final Limits limits;

  private final Queue<Request<Q, R>> waiting = new ArrayDeque<>();
  private boolean isReading;

  /**
   * The limits of a batcher.
   *
   * @param stallTime after this time, the next batch no longer waits for the running one
   */
  public record Limits(int batchSize, int waitingRequests, Duration stallTime, Duration timeout) {}

  private record Request<Q, R>(Q query, CompletableFuture<R> result) {}

  /**
   * @param reader returns one result for each query, in their order
   */
  public ReadBatcher(Function<List<Q>, List<R>> reader, Executor executor, Limits limits) {
    this.reader = reader;
    this.executor = executor;
    this.limits = limits;
  }

  /**
   * Reads on the caller's thread if no batch runs, so that a single client waits for no other
   * thread. Otherwise the request waits for a batch. It then fails with a {@code TimeoutException}
   * after the timeout, and with a {@link RejectedExecutionException} if too many requests wait or
   * the executor has stopped.
   */
  public CompletableFuture<R> read(Q query) {
    Request<Q, R> request = new Request<>(query, new CompletableFuture<>());
    synchronized (this) {
      if (waiting.size() >= limits.waitingRequests()) {
        return CompletableFuture.failedFuture(new RejectedExecutionException());
      }
      if (isReading) {
        waiting.add(request);
        return request.result().orTimeout(limits.timeout().toMillis(), TimeUnit.MILLISECONDS);
      }
      isReading = true;
    }
    run(List.of(request));
    return request.result();
  }

  private void run(List<Request<Q, R>> batch) {
    CompletableFuture<Void> turn = new CompletableFuture<>();
    var unused =
        turn.completeOnTimeout(null, limits.stallTime().toMillis(), TimeUnit.MILLISECONDS)
            .thenRun(this::startNextBatch);
    List<R> results;
    try {
      results =
          batch.isEmpty() ? List.of() : reader.apply(batch.stream().map(Request::query).toList());
    } catch (RuntimeException failure) {
      fail(batch, failure);
      return;
    } finally {
      turn.complete(null);
    }
    for (int i = 0; i < batch.size(); i++) {
      batch.get(i).result().complete(results.get(i));
    }
  }

  private void startNextBatch() {
    while (keepsReading()) {
      try {
        executor.execute(() -> run(takeBatch()));
        return;
      } catch (RuntimeException stopped) {
        fail(takeBatch(), new RejectedExecutionException(stopped));
      }
    }
  }

  private synchronized boolean keepsReading() {
    isReading = !waiting.isEmpty();
    return isReading;
  }

  /** Leaves out the requests whose time is over. */
  private synchronized List<Request<Q, R>> takeBatch() {
    List<Request<Q, R>> batch = new ArrayList<>();
    while (batch.size() < limits.batchSize() && !waiting.isEmpty()) {
      Request<Q, R> next = waiting.remove();
      if (!next.result().isDone()) {
        batch.add(next);
      }
    }
    return batch;
  }

  private void fail(List<Request<Q, R>> batch, RuntimeException failure) {
    batch.forEach(request -> request.result().completeExceptionally(failure));
  }
}
