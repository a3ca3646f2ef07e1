package io.restante.platform.change;

import io.restante.platform.change.ChangePage.Position;
import io.restante.platform.change.ChangePage.Row;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

/** A database in memory with a version for each principal, its change log, and nodes. */
final class ChangeRig {
  static final int SLOTS = 8;
  static final int REMEMBERED_EVICTIONS = 4;

  final Map<String, Long> versions = new HashMap<>();
  final List<Row> log = new ArrayList<>();
  long serverRun;
  boolean isOn = true;

  /** Runs between the snapshot of a read and its return. */
  Runnable duringRead = () -> {};

  private final AtomicLong nanos = new AtomicLong(-Duration.ofMinutes(1).toNanos());
  private long lastVersion;

  long now() {
    return nanos.incrementAndGet();
  }

  void pass(Duration time) {
    nanos.addAndGet(time.toNanos());
  }

  long changeUnlogged(String principal) {
    versions.put(principal, ++lastVersion);
    return lastVersion;
  }

  long change(String principal) {
    long version = changeUnlogged(principal);
    log.add(new Row(new Position(log.size() + 1L, version), Change.ofPrincipal(principal)));
    return version;
  }

  private ChangePage page(long from) {
    long first = Math.max(from, log.size() + 1L - SLOTS);
    return returned(
        new ChangePage(
            serverRun,
            isOn,
            log.isEmpty() ? Position.START : log.get(log.size() - 1).position(),
            log.stream().filter(row -> row.position().number() >= first).toList()));
  }

  private <T> T returned(T snapshot) {
    duringRead.run();
    return snapshot;
  }

  /** A node with one cache. */
  final class Node implements CacheSource<String, Long>, ChangeListener {
    final NotificationSwitch notifications = new NotificationSwitch();
    final List<String> notified = new ArrayList<>();
    final ChangeTracker tracker;
    final TrackedCache<String, Long> cache;
    int statements;
    private boolean isFollowing;

    Node() {
      ChangeNotifier notifier = new ChangeNotifier();
      notifier.subscribe(this);
      tracker =
          new ChangeTracker(notifications, notifier, ChangeRig.this::now, REMEMBERED_EVICTIONS);
      cache = tracker.newCache(this);
    }

    /** Reads the log, unless the one thread of the node is reading it. */
    void follow() {
      if (!isFollowing) {
        isFollowing = true;
        try {
          tracker.follow(ChangeRig.this::page);
        } finally {
          isFollowing = false;
        }
      }
    }

    @Override
    public Optional<Long> load(String principal) {
      statements++;
      return returned(Optional.ofNullable(versions.get(principal)));
    }

    @Override
    public Map<String, Long> reload(Map<String, Long> cached) {
      statements++;
      return returned(new HashMap<>(versions));
    }

    @Override
    public Change evictedBy(String principal, Long version) {
      return Change.ofPrincipal(principal);
    }

    @Override
    public void principalChanged(String principalId) {
      notified.add(principalId);
    }

    @Override
    public void accessChanged() {
      notified.add("all");
    }

    @Override
    public void dispatchChanged() {
      notified.add("on: " + notifications.isOn());
    }
  }
}
