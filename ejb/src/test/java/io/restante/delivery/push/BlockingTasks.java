package io.restante.delivery.push;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * A manual executor for tasks that block. Each task has a thread, but it never runs at the same
 * time as the test or another task. If a task joins a {@link #future}, the test continues. When
 * that future is complete, the rest of the task waits as a new task.
 */
final class BlockingTasks extends ManualExecutor {
  private static final int LIMIT_SECONDS = 60;

  private final Semaphore paused = new Semaphore(0);
  private Throwable failure;

  @Override
  public void execute(Runnable task) {
    Thread thread = new Thread(() -> runToTheEnd(task), "manual task");
    thread.setDaemon(true);
    switchLater(thread::start);
  }

  /** Returns a future that a task of this executor may join. */
  <T> CompletableFuture<T> future() {
    return new CompletableFuture<>() {
      @Override
      public T join() {
        if (!isDone()) {
          Semaphore resumed = new Semaphore(0);
          var unused = whenComplete((value, thrown) -> switchLater(resumed::release));
          paused.release();
          resumed.acquireUninterruptibly();
        }
        return super.join();
      }
    };
  }

  private void runToTheEnd(Runnable task) {
    try {
      task.run();
    } catch (RuntimeException | Error thrown) {
      failure = thrown;
    } finally {
      paused.release();
    }
  }

  private void switchLater(Runnable wakeThread) {
    super.execute(
        () -> {
          wakeThread.run();
          awaitPause();
        });
  }

  private void awaitPause() {
    try {
      if (!paused.tryAcquire(LIMIT_SECONDS, TimeUnit.SECONDS)) {
        throw new AssertionError("A task waits for something that the test does not control.");
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new AssertionError("The test was interrupted.", e);
    }
    if (failure != null) {
      throw new AssertionError("A task has failed.", failure);
    }
  }
}
