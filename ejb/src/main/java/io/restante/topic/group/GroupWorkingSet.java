package io.restante.topic.group;

import io.restante.engine.command.UnitOfWorkSavepoint;
import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import io.restante.topic.group.store.DeadEvent;
import io.restante.topic.group.store.GroupProgress;
import io.restante.topic.group.store.UnfinishedEvent;
import io.restante.topic.group.store.UnfinishedEventRange;
import io.restante.topic.group.store.UnfinishedEventStore;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongPredicate;

/**
 * Tracks the unfinished events and dead letters of a group that a transaction has read or changed,
 * and derives the rows to write.
 */
final class GroupWorkingSet {
  private static final int DUE_FETCH_SIZE = 256;

  private final long groupId;

  /** The unfinished events, by position. */
  private final NavigableMap<Long, UnfinishedEvent> events = new TreeMap<>();

  /** The rows of these events as they are stored, by their first position. */
  private final Map<Long, UnfinishedEventRange> stored = new HashMap<>();

  /** The positions whose events may share a row with the event before them. */
  private final Set<Long> joinable = new HashSet<>();

  /** The changed dead letters, by position. The value is null if the dead letter is removed. */
  private final Map<Long, DeadEvent> parked = new TreeMap<>();

  /** The events that were removed since the last call of {@link #takeFinished}. */
  private final List<UnfinishedEvent> finished = new ArrayList<>();

  /** All events that are due earlier are known. */
  private Instant unreadFrom;

  private boolean knowsAllDue;

  GroupWorkingSet(GroupProgress progress, Instant now) {
    this.groupId = progress.groupId();
    this.knowsAllDue = progress.unfinished() == 0;
    this.unreadFrom = knowsAllDue ? now : progress.firstDue();
  }

  /** Returns true if all events are known that can be leased again. */
  boolean knowsAllDue() {
    return knowsAllDue;
  }

  /** Reads the next events that can be leased again. All changes must be stored before. */
  void readDue(UnfinishedEventStore store, Instant now) {
    int read = 0;
    for (UnfinishedEventRange due : store.due(groupId, unreadFrom, now, DUE_FETCH_SIZE)) {
      track(due);
      read += due.size();
      if (read >= DUE_FETCH_SIZE) {
        knowsAllDue = false;
        unreadFrom = due.first().dueAt();
        return;
      }
    }
    knowsAllDue = true;
    unreadFrom = now;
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

  void addToSavepoint(UnitOfWorkSavepoint savepoint) {
    savepoint.keep(events);
    savepoint.keep(stored);
    savepoint.keep(parked);
    savepoint.keep(finished);
  }

  /** Adds the events of a row as it was read, unless this transaction knows it already. */
  void track(UnfinishedEventRange read) {
    if (stored.putIfAbsent(read.position(), read) == null) {
      read.events().forEach(event -> events.putIfAbsent(event.position(), event));
    }
  }

  /**
   * Lets the events of one receive share rows. Those of different receives do not, because they are
   * settled at different times.
   */
  void join(List<LeasedEvent> page) {
    page.stream().skip(1).forEach(leased -> joinable.add(leased.lease().position()));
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
    if (event == null
        || event.fence() != fence
        || event.state() != UnfinishedEvent.State.LEASED
        || event.isPinned()) {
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
  void moveChangesTo(EventChangeSet changes) {
    NavigableMap<Long, UnfinishedEvent> withoutRow = new TreeMap<>(events);
    for (UnfinishedEventRange before : List.copyOf(stored.values())) {
      updateOrRemove(before, withoutRow.subMap(before.position(), before.end()).values(), changes);
    }
    for (UnfinishedEventRange added : ranges(withoutRow.values(), joinable::contains)) {
      changes.added().add(added);
      stored.put(added.position(), added);
    }
    joinable.clear();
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

  /**
   * Keeps a row if all its events have changed alike, and then empties the collection. Otherwise
   * the events that are left get new rows, so that later changes of single ones are cheap.
   */
  private void updateOrRemove(
      UnfinishedEventRange before, Collection<UnfinishedEvent> left, EventChangeSet changes) {
    List<UnfinishedEventRange> after = ranges(left, position -> true);
    if (after.size() == 1 && after.get(0).size() == before.size()) {
      if (!after.get(0).equals(before)) {
        changes.changed().add(after.get(0).first());
        stored.put(before.position(), after.get(0));
      }
      left.clear();
    } else {
      changes.removed().add(before.first().key());
      stored.remove(before.position());
    }
  }

  private static List<UnfinishedEventRange> ranges(
      Collection<UnfinishedEvent> ascending, LongPredicate mayJoin) {
    List<UnfinishedEventRange> ranges = new ArrayList<>();
    for (UnfinishedEvent event : ascending) {
      int last = ranges.size() - 1;
      if (last >= 0 && mayJoin.test(event.position()) && ranges.get(last).isFollowedBy(event)) {
        ranges.set(last, ranges.get(last).extended());
      } else {
        ranges.add(UnfinishedEventRange.of(event));
      }
    }
    return ranges;
  }
}
