package io.restante.engine.notification;

import io.restante.platform.change.ChangeNotifier;
import io.restante.platform.database.DatabaseErrors;
import io.restante.platform.database.FailureLog;
import io.restante.platform.time.Deadline;
import io.restante.platform.time.ServerClock;
import jakarta.annotation.PreDestroy;
import jakarta.annotation.Resource;
import jakarta.enterprise.concurrent.ManagedThreadFactory;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import org.jboss.logging.Logger;

/**
 * Runs the periodic work for waiting consumers on three threads, so that a slow write or check
 * delays no notification. A managed executor would log an error for each run while the server is
 * suspended.
 */
@ApplicationScoped
public class NotificationThreads {
  private static final Logger LOG = Logger.getLogger("io.restante.notification.Arrivals");
  private static final Duration ANNOUNCE_INTERVAL = Duration.ofMillis(20);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(40);
  private static final Duration CHECK_INTERVAL = Duration.ofMillis(200);
  private static final Duration SUSPENSION_CHECK_INTERVAL = Duration.ofMillis(500);
  private static final Duration RETRY_DELAY = Duration.ofSeconds(1);

  @Inject private ArrivalNotifier arrivals;
  @Inject private AnnouncementStore store;
  @Inject private ArrivalReader sequences;
  @Inject private ChangeNotifier changes;
  @Inject private ServerClock clock;
  @Resource private ManagedThreadFactory threads;

  private Deadline suspensionCheck = Deadline.in(Duration.ZERO);
  private boolean started;
  private volatile boolean stopped;

  /** Starts the threads, unless they run. The schema must be up to date. */
  public synchronized void start() {
    if (started) {
      return;
    }
    started = true;
    changes.subscribe(arrivals);
    ArrivalPoller poller =
        new ArrivalPoller(arrivals, store, sequences, this::comparesPeriodically);
    repeat("announcer", "The announcement of commits", ANNOUNCE_INTERVAL, this::announce);
    repeat("arrivals", "The query for commits of other nodes", POLL_INTERVAL, () -> poll(poller));
    repeat(
        "access-checks", "The check of waiting consumers", CHECK_INTERVAL, arrivals::runDueChecks);
  }

  @PreDestroy
  void stop() {
    stopped = true;
  }

  private void announce() {
    if (arrivals.notifiesOfAllChanges()) {
      arrivals.announcer().next(System.nanoTime()).ifPresent(store::write);
    }
  }

  /**
   * Also ends all waits during a suspension, because the stop of a node waits for its requests.
   * Each check does so, because the server takes new requests until its message-driven beans have
   * stopped.
   */
  private void poll(ArrivalPoller poller) {
    if (suspensionCheck.isOver()) {
      suspensionCheck = Deadline.in(SUSPENSION_CHECK_INTERVAL);
      if (ServerSuspension.hasBegun()) {
        arrivals.endWaits();
      }
    }
    poller.poll(System.nanoTime());
  }

  /** Tests switch the safety net off, because it would hide a missing notification. */
  private boolean comparesPeriodically() {
    return !(clock.isAdjustable() && Boolean.getBoolean("restante.clock.skip-comparisons"));
  }

  private void repeat(String name, String subject, Duration interval, Runnable task) {
    Thread thread =
        threads.newThread(
            () -> {
              while (!stopped && !Thread.currentThread().isInterrupted()) {
                LockSupport.parkNanos(run(subject, interval, task).toNanos());
              }
            });
    thread.setName("restante-" + name);
    thread.start();
  }

  /** Returns the pause before the next run. Slow runs get half of the interval between them. */
  private static Duration run(String subject, Duration interval, Runnable task) {
    long begun = System.nanoTime();
    try {
      task.run();
      return interval.minusNanos(Math.min(System.nanoTime() - begun, interval.toNanos() / 2));
    } catch (RuntimeException | Error failure) {
      // During an undeployment, the session beans stop before this bean. This is no error.
      if (DatabaseErrors.isOfDatabase(failure)) {
        FailureLog.failed(subject, failure);
      } else {
        LOG.debugf(failure, "%s failed", subject);
      }
      return RETRY_DELAY;
    }
  }
}
