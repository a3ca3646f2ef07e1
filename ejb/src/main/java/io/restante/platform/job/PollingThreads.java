package io.restante.platform.job;

import io.restante.platform.database.DatabaseErrors;
import io.restante.platform.database.FailureLog;
import jakarta.annotation.PreDestroy;
import jakarta.annotation.Resource;
import jakarta.enterprise.concurrent.ManagedThreadFactory;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import org.jboss.logging.Logger;

/**
 * Repeats tasks that must not be late, each on its own thread, until the application stops. A
 * managed executor would log an error for each run while the server is suspended.
 */
@ApplicationScoped
public class PollingThreads {
  private static final Logger LOG = Logger.getLogger("io.restante.notification.Arrivals");
  private static final Duration RETRY_DELAY = Duration.ofSeconds(1);

  /** A task with a short interval pauses for half of it. */
  private static final Duration PAUSE_AFTER_SLOW_RUN = Duration.ofMillis(100);

  @Resource private ManagedThreadFactory threads;

  private volatile boolean stopped;

  /**
   * Starts a thread that runs the task once in each interval.
   *
   * @param subject names the task in the log, see {@link FailureLog#failed}
   */
  public void start(String job, String subject, Duration interval, Runnable task) {
    NamedThreads.of(threads, job)
        .newThread(
            () -> {
              while (!stopped && !Thread.currentThread().isInterrupted()) {
                LockSupport.parkNanos(run(subject, interval, task).toNanos());
              }
            })
        .start();
  }

  @PreDestroy
  void stop() {
    stopped = true;
  }

  /** Returns the pause before the next run. */
  private static Duration run(String subject, Duration interval, Runnable task) {
    long begun = System.nanoTime();
    try {
      task.run();
      long minPause = Math.min(interval.toNanos() / 2, PAUSE_AFTER_SLOW_RUN.toNanos());
      return Duration.ofNanos(Math.max(minPause, interval.toNanos() - (System.nanoTime() - begun)));
    } catch (RuntimeException | Error failure) {
      // During an undeployment, the session beans stop before this bean. This is no error.
      if (failure instanceof Error || DatabaseErrors.isOfDatabase(failure)) {
        FailureLog.failed(subject, failure);
      } else {
        LOG.debugf(failure, "%s failed", subject);
      }
      return RETRY_DELAY;
    }
  }
}
