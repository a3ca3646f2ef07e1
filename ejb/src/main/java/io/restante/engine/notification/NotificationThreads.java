package io.restante.engine.notification;

import io.restante.platform.change.ChangeNotifier;
import io.restante.platform.job.PollingThreads;
import io.restante.platform.time.Deadline;
import io.restante.platform.time.ServerClock;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;

/**
 * Runs the periodic work for waiting consumers on three threads, so that a slow write or check
 * delays no notification.
 */
@ApplicationScoped
public class NotificationThreads {
  private static final Duration ANNOUNCE_INTERVAL = Duration.ofMillis(20);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(40);
  private static final Duration CHECK_INTERVAL = Duration.ofMillis(200);
  private static final Duration SUSPENSION_CHECK_INTERVAL = Duration.ofMillis(500);

  @Inject private ArrivalNotifier arrivals;
  @Inject private AnnouncementStore store;
  @Inject private ArrivalReader sequences;
  @Inject private ChangeNotifier changes;
  @Inject private ServerClock clock;
  @Inject private PollingThreads threads;

  private Deadline suspensionCheck = Deadline.in(Duration.ZERO);
  private boolean started;

  /** Starts the threads, unless they run. The schema must be up to date. */
  public synchronized void start() {
    if (started) {
      return;
    }
    started = true;
    changes.subscribe(arrivals);
    ArrivalPoller poller =
        new ArrivalPoller(arrivals, store, sequences, this::comparesPeriodically);
    threads.start("announcer", "The announcement of commits", ANNOUNCE_INTERVAL, this::announce);
    threads.start(
        "arrivals", "The query for commits of other nodes", POLL_INTERVAL, () -> poll(poller));
    threads.start(
        "access-checks", "The check of waiting consumers", CHECK_INTERVAL, arrivals::runDueChecks);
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
}
