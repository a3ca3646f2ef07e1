package io.restante.client.concurrent;

import java.util.HashSet;
import java.util.Set;

/**
 * Interrupts threads only while they run its tasks, so that no interrupt reaches the next task of
 * an executor.
 */
public final class Cancellation {
  private final Set<Thread> threads = new HashSet<>();
  private boolean cancelled;

  /** Runs the task on this thread, unless it is cancelled already. */
  public void run(Runnable task) {
    enter();
    try {
      if (!isCancelled()) {
        task.run();
      }
    } finally {
      exit();
    }
  }

  public synchronized void cancel() {
    cancelled = true;
    threads.forEach(Thread::interrupt);
  }

  public synchronized boolean isCancelled() {
    return cancelled;
  }

  synchronized void enter() {
    threads.add(Thread.currentThread());
    if (cancelled) {
      Thread.currentThread().interrupt();
    }
  }

  synchronized void exit() {
    threads.remove(Thread.currentThread());
    Thread.interrupted();
  }
}
