package io.restante.platform.job;

import io.restante.platform.database.FailureLog;
import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantReadWriteLock;

/**
 * Measures how late the timer of a maintenance task is, and runs an urgent task in place of a late
 * timer. The time is counted in ticks of {@link TimerWatchdog}. So a change of the clock, or a
 * pause of the whole process, adds nothing to it.
 */
final class WatchedTask {
  static final Duration TICK_INTERVAL = Duration.ofMillis(250);

  /** A timer may be one second late before the watchdog runs its task. */
  private static final long GRACE_TICKS = Duration.ofSeconds(1).dividedBy(TICK_INTERVAL);

  private static final long LOCK_TIMEOUT_SECONDS = 30;

  private final MaintenanceTask task;
  private final Runnable work;
  private final long interval;

  /** The timer and an administrator's trigger share this lock. A run of the watchdog is alone. */
  private final ReentrantReadWriteLock runs = new ReentrantReadWriteLock();

  private final AtomicLong sinceTimer = new AtomicLong();
  private final AtomicBoolean isSubmitted = new AtomicBoolean();
  private long sinceFallback;

  WatchedTask(MaintenanceTask task, Runnable work) {
    this.task = task;
    this.work = work;
    this.interval = task.interval().dividedBy(TICK_INTERVAL);
  }

  MaintenanceTask task() {
    return task;
  }

  /** Runs the task after a run of the watchdog has ended. Skips it if that takes too long. */
  void runByTimer() {
    sinceTimer.set(0);
    try {
      if (runs.readLock().tryLock(LOCK_TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
        try {
          work.run();
        } finally {
          runs.readLock().unlock();
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /**
   * Counts a tick, and runs an urgent task on the fallback if its timer is late.
   *
   * @param isActive false if the timer or the server is suspended
   * @return how late the timer is
   */
  Duration tick(boolean isActive, Executor fallback) {
    sinceFallback++;
    if (!isActive || runs.getReadLockCount() > 0) {
      sinceTimer.set(0);
    }
    long late = sinceTimer.incrementAndGet() - interval;
    if (task.isUrgent()
        && late > GRACE_TICKS
        && sinceFallback >= interval
        && isSubmitted.compareAndSet(false, true)) {
      sinceFallback = 0;
      fallback.execute(this::runAlone);
    }
    return TICK_INTERVAL.multipliedBy(Math.max(0, late));
  }

  private void runAlone() {
    boolean isAlone = runs.writeLock().tryLock();
    try {
      if (isAlone) {
        work.run();
      }
    } catch (RuntimeException failure) {
      FailureLog.failed("The task \"" + task.name() + "\"", failure);
    } finally {
      if (isAlone) {
        runs.writeLock().unlock();
      }
      isSubmitted.set(false);
    }
  }
}
