package io.restante.client.concurrent;

import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/**
 * The executor of the application, or else threads that end with their worker. The worker limits
 * the number of tasks.
 */
public final class HandlerThreads {
  private final Executor executor;
  private final Runnable shutdown;

  private HandlerThreads(Executor executor, Runnable shutdown) {
    this.executor = executor;
    this.shutdown = shutdown;
  }

  /** Returns the given executor, or own threads if it is null. */
  public static HandlerThreads of(Executor given, String name, int concurrency) {
    if (given != null) {
      return new HandlerThreads(given, () -> {});
    }
    ExecutorService own =
        Executors.newFixedThreadPool(
            concurrency,
            task -> {
              Thread thread = new Thread(task, name);
              // A handler that ignores its interrupt must not keep the JVM alive.
              thread.setDaemon(true);
              return thread;
            });
    return new HandlerThreads(own, own::shutdown);
  }

  /** Starts a task from a step of the loop. The executor may run it on the same thread. */
  public void execute(Loop caller, Runnable task) {
    caller.uninterrupted(() -> executor.execute(task));
  }

  public void shutdown() {
    shutdown.run();
  }
}
