package io.restante.client.http;

import io.restante.client.error.TransientFailureException;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * The threads of asynchronous calls. The JDK's {@code sendAsync} would depend on the common pool,
 * which the application may keep busy.
 */
final class AsyncCalls {
  private static final int THREADS = 64;
  private static final int WAITING = 10_000;

  private final ThreadPoolExecutor threads =
      new ThreadPoolExecutor(
          THREADS,
          THREADS,
          30,
          TimeUnit.SECONDS,
          new LinkedBlockingQueue<>(WAITING),
          AsyncCalls::newThread);

  AsyncCalls() {
    threads.allowCoreThreadTimeOut(true);
  }

  <T> CompletableFuture<T> start(Callable<T> call) {
    Task<T> task = new Task<>(call);
    try {
      threads.execute(task);
    } catch (RejectedExecutionException full) {
      task.refuse("CLIENT_BUSY", "10,000 asynchronous calls are waiting. Start fewer at a time.");
    }
    var unused = task.result.whenComplete((result, failure) -> task.cancel(true));
    return task.result;
  }

  boolean isClosed() {
    return threads.isShutdown();
  }

  void close() {
    threads
        .shutdownNow()
        .forEach(
            task ->
                ((Task<?>) task)
                    .refuse("CLIENT_CLOSED", "The client was closed before the call began."));
  }

  private static Thread newThread(Runnable task) {
    Thread thread = new Thread(task, "restante-call");
    thread.setDaemon(true);
    return thread;
  }

  private static final class Task<T> extends FutureTask<T> {
    private final CompletableFuture<T> result = new CompletableFuture<>();

    Task(Callable<T> call) {
      super(call);
    }

    void refuse(String code, String detail) {
      setException(new TransientFailureException(Endpoints.problem(code, detail), null));
    }

    @Override
    protected void set(T value) {
      super.set(value);
      result.complete(value);
    }

    @Override
    protected void setException(Throwable failure) {
      super.setException(failure);
      result.completeExceptionally(failure);
    }
  }
}
