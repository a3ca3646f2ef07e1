package io.restante.platform.change;

import io.restante.platform.dispatch.DispatchGate;
import io.restante.platform.job.MaintenanceTask;
import io.restante.platform.job.PollingThreads;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;

/**
 * Drives the {@link ChangeTracker}. It reads the log each second on its own thread, because a late
 * timer would make all requests read their tokens and grants.
 */
@ApplicationScoped
public class ChangePoller {
  private static final Duration INTERVAL = Duration.ofSeconds(1);

  @Inject private ChangeTracker tracker;
  @Inject private ChangeLogReader log;
  @Inject private ChangeNotifier notifier;
  @Inject private DispatchGate gate;
  @Inject private PollingThreads threads;

  @Produces
  static MaintenanceTask refresh(ChangeTracker tracker) {
    return MaintenanceTask.at("*/2", "refresh known resources", tracker::refreshCaches)
        .urgent()
        .alsoInAPause();
  }

  /** Starts the thread. The schema must be up to date. */
  public void start() {
    gate.onChange(this::dispatchChanged);
    threads.start(
        "changes", "The read of the change log", INTERVAL, () -> tracker.follow(log::read));
  }

  private void dispatchChanged() {
    if (gate.isRestored()) {
      tracker.apply(List.of(Change.ALL));
    }
    notifier.publish(ChangeListener::dispatchChanged);
  }
}
