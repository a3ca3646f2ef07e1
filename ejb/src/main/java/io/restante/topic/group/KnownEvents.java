package io.restante.topic.group;

import io.restante.command.Mark;
import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import io.restante.topic.group.store.DeadEvent;
import io.restante.topic.group.store.GroupProgress;
import io.restante.topic.group.store.UnfinishedEvent;
import io.restante.topic.group.store.UnfinishedStore;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The unfinished events and dead letters of a group that a transaction has read or changed. */
final class KnownEvents {
  private static final int DUE_AT_ONCE = 256;

  private final long groupId;

  /** The unfinished events, by position. */
  private final Map<Long, UnfinishedEvent> events = new TreeMap<>();

  /** The rows of these events as they are stored. */
  private final Map<Long, UnfinishedEvent> stored = new HashMap<>();

  /** The changed dead letters, by position. The value is null if the dead letter is removed. */
  private final Map<Long, DeadEvent> parked = new TreeMap<>();

  /** The events that were removed since the last call of {@link #takeFinished}. */
  private final List<UnfinishedEvent> finished = new ArrayList<>();

  /** All events that are due earlier are known. */
  private Instant unreadFrom;

  private boolean knowsAllDue;

  KnownEvents(GroupProgress progress, Instant now) {
    this.groupId = progress.groupId();
    this.knowsAllDue = progress.unfinished() == 0;
    this.unreadFrom = knowsAllDue ? now : progress.firstDue();
  }

  /** Returns true if all events are known that can be leased again. */
  boolean knowsAllDue() {
    return knowsAllDue;
  }

  /** Reads the next events that can be leased again. All changes must be stored before. */
  void readDue(UnfinishedStore store, Instant now) {
    List<UnfinishedEvent> due = store.due(groupId, unreadFrom, now, DUE_AT_ONCE);
    due.forEach(this::track);
    knowsAllDue = due.size() < DUE_AT_ONCE;
    unreadFrom = knowsAllDue ? now : due.get(due.size() - 1).dueAt();
  }

  /** Returns a time before which no event of the group is due. */
  Instant firstDue() {
    return events.values().stream()
        .map(UnfinishedEvent::dueAt)
        .filter(due -> due != null && due.isBefore(unreadFrom))
        .min(Instant::compareTo)
        .orElse(unreadFrom);
  }

  boolean hasFinished() {
    return !finished.isEmpty();
  }

  List<UnfinishedEvent> takeFinished() {
    List<UnfinishedEvent> taken = List.copyOf(finished);
    finished.clear();
    return taken;
  }

  void mark(Mark mark) {
    mark.keep(events);
    mark.keep(stored);
    mark.keep(parked);
    mark.keep(finished);
  }

  /** Adds an event as it was read, unless this transaction knows it already. */
  void track(UnfinishedEvent read) {
    if (stored.putIfAbsent(read.position(), read) == null) {
      events.putIfAbsent(read.position(), read);
    }
  }

  /** Returns the unfinished event at a position, or null. */
  UnfinishedEvent find(long position) {
    return events.get(position);
  }

  /**
   * Returns the event of a lease that is still valid.
   *
   * @param advice tells the caller what to do if it is not
   * @throws RestanteException STALE_LEASE or LEASE_EXPIRED
   */
  UnfinishedEvent requireLeased(long position, long fence, Instant now, String advice) {
    UnfinishedEvent event = events.get(position);
    if (event == null || event.fence() != fence || event.state() != UnfinishedEvent.State.LEASED) {
      throw new RestanteException(
          ErrorCode.STALE_LEASE, "The event is finished, or was leased again. " + advice);
    }
    if (event.isAvailable(now)) {
      throw new RestanteException(ErrorCode.LEASE_EXPIRED, "The lease has expired. " + advice);
    }
    return event;
  }

  /** Returns the unfinished events, by ascending position. */
  Collection<UnfinishedEvent> all() {
    return List.copyOf(events.values());
  }

  void put(UnfinishedEvent event) {
    events.put(event.position(), event);
  }

  void remove(long position) {
    finished.add(events.remove(position));
  }

  /** Adds a dead letter to the list, or changes it. */
  void park(DeadEvent dead) {
    parked.put(dead.position(), dead);
  }

  /** Removes a dead letter from the list. */
  void forget(long position) {
    parked.put(position, null);
  }

  /** Adds the changes that are not stored yet, and regards them as stored. */
  void moveChangesTo(Changes changes) {
    events.forEach(
        (position, event) -> {
          UnfinishedEvent before = stored.get(position);
          if (before == null) {
            changes.added().add(event);
          } else if (!before.equals(event)) {
            changes.changed().add(event);
          }
        });
    stored.forEach(
        (position, event) -> {
          if (!events.containsKey(position)) {
            changes.removed().add(event.key());
          }
        });
    stored.clear();
    stored.putAll(events);
    parked.forEach(
        (position, dead) -> {
          if (dead == null) {
            changes.forgotten().add(new UnfinishedEvent.Key(groupId, position));
          } else {
            changes.parked().add(dead);
          }
        });
    parked.clear();
  }
}
