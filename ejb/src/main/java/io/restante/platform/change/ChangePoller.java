package io.restante.platform.change;

import io.restante.platform.database.DatabaseErrors;
import io.restante.platform.database.FailureLog;
import io.restante.platform.dispatch.DispatchGate;
import io.restante.platform.job.MaintenanceTask;
import jakarta.annotation.PreDestroy;
import jakarta.annotation.Resource;
import jakarta.enterprise.concurrent.ManagedThreadFactory;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import org.jboss.logging.Logger;

/**
 * Drives the {@link ChangeTracker}. It reads the log each second on its own thread, because a late
 * timer would make all requests read their tokens and grants.
 */
@ApplicationScoped
public class ChangePoller {
  private static final Logger LOG = Logger.getLogger(ChangePoller.class);
  private static final Duration INTERVAL = Duration.ofSeconds(1);

  @Inject private ChangeTracker tracker;
  @Inject private ChangeLogReader log;
  @Inject private ChangeNotifier notifier;
  @Inject private DispatchGate gate;
  @Resource private ManagedThreadFactory threads;

  private volatile boolean stopped;

  @Produces
  static MaintenanceTask refresh(ChangeTracker tracker) {
    return MaintenanceTask.at("*/2", "refresh known resources", tracker::refreshCaches)
        .urgent()
        .alsoInAPause();
  }

  /** Starts the thread. The schema must be up to date. */
  public void start() {
    gate.onChange(this::dispatchChanged);
    threads.newThread(this::poll).start();
  }

  @PreDestroy
  void stop() {
    stopped = true;
  }

  private void dispatchChanged() {
    if (gate.isRestored()) {
      tracker.apply(List.of(Change.ALL));
    }
    notifier.publish(ChangeListener::dispatchChanged);
  }

  private void poll() {
    while (!stopped && !Thread.currentThread().isInterrupted()) {
      long began = System.nanoTime();
      try {
        tracker.follow(log::read);
      } catch (RuntimeException | Error failure) {
        // During an undeployment, the reader stops before this bean. This is no error.
        if (failure instanceof Error || DatabaseErrors.isOfDatabase(failure)) {
          FailureLog.failed("The read of the change log", failure);
        } else {
          LOG.debug("No read of the change log", failure);
        }
      }
      LockSupport.parkNanos(INTERVAL.toNanos() - (System.nanoTime() - began));
    }
  }
}
