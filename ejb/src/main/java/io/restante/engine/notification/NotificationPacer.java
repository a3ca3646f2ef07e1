package io.restante.engine.notification;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.function.IntSupplier;

/**
 * Spreads the notification of many consumers over time. Each notified consumer receives, and a
 * pipeline refuses more than 2,500 waiting commands for one resource.
 *
 * <p>The backlog has each waiter at most once, so the number of waiters limits it.
 */
final class NotificationPacer {
  /** While this many consumers read, only {@link #MIN_STEP} more are notified at a time. */
  static final int MAX_READERS = 1_000;

  /** So consumers that wait for the lock of one resource do not stop those of all others. */
  static final int MIN_STEP = 20;

  static final int MAX_STEP = 200;

  private final IntSupplier readers;
  private final Executor afterPause;
  private final Queue<Runnable> backlog = new ArrayDeque<>();

  /**
   * @param readers returns how many consumers are reading
   * @param afterPause runs the next step
   */
  NotificationPacer(IntSupplier readers, Executor afterPause) {
    this.readers = readers;
    this.afterPause = afterPause;
  }

  /** Runs the first notifications now, and the others in steps. */
  void run(List<Runnable> notifications) {
    int now = Math.min(notifications.size(), room());
    if (now < notifications.size()) {
      postpone(notifications.subList(now, notifications.size()));
    }
    notifications.subList(0, now).forEach(Runnable::run);
  }

  private synchronized void postpone(List<Runnable> notifications) {
    if (backlog.isEmpty()) {
      scheduleStep();
    }
    backlog.addAll(notifications);
  }

  private void scheduleStep() {
    afterPause.execute(() -> takeStep().forEach(Runnable::run));
  }

  private synchronized List<Runnable> takeStep() {
    List<Runnable> step = new ArrayList<>();
    for (int left = Math.min(MAX_STEP, room()); left > 0 && !backlog.isEmpty(); left--) {
      step.add(backlog.remove());
    }
    if (!backlog.isEmpty()) {
      scheduleStep();
    }
    return step;
  }

  private int room() {
    return Math.max(MIN_STEP, MAX_READERS - readers.getAsInt());
  }
}
