package io.restante.protocol;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/**
 * Runs the tasks of one connection or consumer one after the other, on shared threads. After each
 * group of tasks, it runs a last step, so that their commands and frames go out together.
 */
public final class SerialExecutor implements Executor {
  /** After this many tasks, other serial executors get the thread. */
  private static final int MAX_TASKS_PER_RUN = 64;

  private final Executor threads;
  private final Runnable lastStep;
  private final Consumer<RuntimeException> onFailure;
  private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
  private final AtomicBoolean scheduled = new AtomicBoolean();

  public SerialExecutor(Executor threads, Runnable lastStep, Consumer<RuntimeException> onFailure) {
    this.threads = threads;
    this.lastStep = lastStep;
    this.onFailure = onFailure;
  }

  @Override
  public void execute(Runnable task) {
    tasks.add(task);
    schedule();
  }

  /** Runs the last step soon. */
  public void wake() {
    execute(() -> {});
  }

  private void schedule() {
    if (!tasks.isEmpty() && scheduled.compareAndSet(false, true)) {
      threads.execute(this::run);
    }
  }

  private void run() {
    try {
      for (int i = 0; i < MAX_TASKS_PER_RUN && !tasks.isEmpty(); i++) {
        guard(tasks.remove());
      }
      guard(lastStep);
    } finally {
      scheduled.set(false);
      schedule();
    }
  }

  private void guard(Runnable task) {
    try {
      task.run();
    } catch (RuntimeException failure) {
      onFailure.accept(failure);
    }
  }
}
