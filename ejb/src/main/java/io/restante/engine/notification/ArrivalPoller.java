package io.restante.engine.notification;

import java.time.Duration;
import java.util.function.BooleanSupplier;

/**
 * Learns of the commits of other nodes: by their announcements, and by a comparison whenever one
 * may be missing (ADR 72). Only one thread may use this.
 */
final class ArrivalPoller {
  private static final long SECOND = Duration.ofSeconds(1).toNanos();

  /** During a longer pause, a node may have joined and left. */
  private static final long MAX_PAUSE = 3 * SECOND;

  private final ArrivalNotifier arrivals;
  private final AnnouncementReader announcements;
  private final ArrivalComparison comparison;
  private final BooleanSupplier comparesPeriodically;
  private boolean wasFollowing;
  private long secondBegan;

  ArrivalPoller(
      ArrivalNotifier arrivals,
      AnnouncementStore store,
      ArrivalReader sequences,
      BooleanSupplier comparesPeriodically) {
    this.arrivals = arrivals;
    this.comparison = new ArrivalComparison(arrivals, sequences);
    this.announcements = new AnnouncementReader(store, arrivals.announcer(), comparison::addAll);
    this.comparesPeriodically = comparesPeriodically;
  }

  /** Runs one poll. If it fails, the next one compares all awaited resources. */
  void poll(long nanoTime) {
    boolean resumes = !wasFollowing || nanoTime - secondBegan > MAX_PAUSE;
    wasFollowing = false;
    boolean follows = arrivals.notifiesOfAllChanges();
    if (follows) {
      follow(nanoTime, resumes);
    }
    if (!follows || announcements.hasSilentNode()) {
      comparison.repeat();
    }
    comparison.step();
    wasFollowing = follows;
  }

  private void follow(long nanoTime, boolean resumes) {
    boolean isNewSecond = resumes || nanoTime - secondBegan >= SECOND;
    if (isNewSecond || arrivals.hasWaiters()) {
      arrivals.notifyOf(announcements.read());
    }
    if (isNewSecond) {
      secondBegan = nanoTime;
      announcements.updateNodes();
      arrivals.notifyOfDueTimes();
      if (comparesPeriodically.getAsBoolean()) {
        arrivals.countSecond(comparison::add);
      }
    }
    if (resumes) {
      comparison.addAll();
    }
  }
}
