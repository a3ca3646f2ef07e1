package io.restante.engine.notification;

import io.restante.engine.notification.AnnouncementStore.Announcement;
import io.restante.engine.resource.ResourceId;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Collects the resources that commits of this node have changed, and makes the rows that announce
 * them to other nodes (ADR 72). If it drops a resource, it skips a number, so that readers see a
 * gap.
 */
final class Announcer {
  static final int MAX_RESOURCES = 5_000;
  private static final Duration HEARTBEAT_INTERVAL = Duration.ofSeconds(1);

  private final long id;
  private final Set<ResourceId> pending = new HashSet<>();
  private long number;
  private long lastRowAt;
  private boolean hasReaders;
  private boolean isListed;
  private boolean hasDropped;

  Announcer(long id) {
    this.id = id;
  }

  long id() {
    return id;
  }

  synchronized void add(ResourceId resource) {
    if (hasReaders && pending.size() < MAX_RESOURCES) {
      pending.add(resource);
    } else {
      hasDropped = true;
    }
  }

  /** Takes the announcers that have rows in the table. */
  synchronized void setListed(Set<Long> announcers) {
    isListed = announcers.contains(id);
    hasReaders = announcers.size() > (isListed ? 1 : 0);
  }

  /** Returns the next row, if one is due. If its write fails, readers see a gap. */
  synchronized Optional<Announcement> next(long nanoTime) {
    boolean isDue =
        hasDropped || !pending.isEmpty() || nanoTime - lastRowAt >= HEARTBEAT_INTERVAL.toNanos();
    if (isListed && !(hasReaders && isDue)) {
      return Optional.empty();
    }
    number += hasDropped ? 2 : 1;
    Announcement row = new Announcement(id, number, List.copyOf(pending));
    pending.clear();
    hasDropped = false;
    isListed = true;
    lastRowAt = nanoTime;
    return Optional.of(row);
  }
}
