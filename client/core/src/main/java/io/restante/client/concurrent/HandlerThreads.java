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

  /** The number of tasks that wait for one of the own threads. */
  private int starting;

  /** Uses the given executor, or own threads if it is null. */
  public HandlerThreads(Executor given, String name, int concurrency) {
    if (given == null) {
      ExecutorService own =
          Executors.newFixedThreadPool(concurrency, task -> newThread(task, name));
      executor = task -> start(own, task);
      shutdown = own::shutdown;
    } else {
      executor = given;
      shutdown = () -> {};
    }
  }

  /** Starts a task from a step of the loop. The executor may run it on the same thread. */
  public void execute(Loop caller, Runnable task) {
    caller.uninterrupted(() -> executor.execute(task));
  }

  /**
   * Waits until the own threads have begun their tasks. An executor of the application may take any
   * time, so there is no wait for it.
   */
  public synchronized void awaitStarted() throws InterruptedException {
    while (starting > 0) {
      wait();
    }
  }

  public void shutdown() {
    shutdown.run();
  }

  private void start(Executor own, Runnable task) {
    own.execute(
        () -> {
          addStarting(-1);
          task.run();
        });
    // A task that was refused does not count.
    addStarting(1);
  }

  private synchronized void addStarting(int change) {
    starting += change;
    if (starting == 0) {
      notifyAll();
    }
  }

  private static Thread newThread(Runnable task, String name) {
    Thread thread = new Thread(task, name);
    // A handler that ignores its interrupt must not keep the JVM alive.
    thread.setDaemon(true);
    return thread;
  }
}
