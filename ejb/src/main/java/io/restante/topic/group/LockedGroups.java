package io.restante.topic.group;

import io.restante.engine.command.UnitOfWork;
import io.restante.engine.command.UnitOfWorkParticipant;
import io.restante.engine.command.UnitOfWorkSavepoint;
import io.restante.engine.failure.FailureChanges;
import io.restante.engine.idempotency.StoredReceiveBuffer;
import io.restante.engine.prepared.LeasePin;
import io.restante.engine.resource.ResourceKind;
import io.restante.error.NotFoundException;
import io.restante.error.RestanteException;
import io.restante.topic.GroupAddress;
import io.restante.topic.group.store.DeadEvent;
import io.restante.topic.group.store.GroupEntry;
import io.restante.topic.group.store.StoredGroup;
import io.restante.topic.group.store.UnfinishedEvent;
import io.restante.topic.group.store.UnfinishedEventRange;
import io.restante.topic.store.StoredEvent;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Locks the consumer groups of one transaction, reads the deliveries that its commands need, and
 * writes their changes. Later commands of the transaction see the changes of earlier ones.
 */
public final class LockedGroups implements UnitOfWorkParticipant {
  private final GroupStores stores;
  private final UnitOfWork work;
  private final Map<Long, LockedGroup> groups = new TreeMap<>();
  private final Map<Long, GroupAddress> addresses = new HashMap<>();
  private final EventCache cache;
  private final FailureChanges failures;
  private final Set<UnfinishedEvent.Key> expectedEvents = new HashSet<>();
  private final StoredReceiveBuffer storedReceives;
  private List<StoredGroup> locked = List.of();

  LockedGroups(GroupStores stores, UnitOfWork work) {
    this.stores = stores;
    this.work = work;
    this.failures = new FailureChanges(stores.failures());
    this.storedReceives = new StoredReceiveBuffer(stores.receives());
    this.cache = new EventCache(stores.events(), stores.encryption());
  }

  /** Returns the groups of a unit of work. */
  static LockedGroups of(UnitOfWork work) {
    return work.participant(ResourceKind.GROUP, LockedGroups.class);
  }

  /** Declares an unfinished event that a command changes. */
  void expect(UnfinishedEvent.Key event) {
    expectedEvents.add(event);
  }

  @Override
  public Set<Long> lock(SortedSet<Long> ids, boolean waiting) {
    locked = stores.groups().lock(ids, waiting);
    return waiting
        ? Set.of()
        : UnitOfWorkParticipant.skipped(
            ids,
            locked.stream().map(group -> group.progress().groupId()),
            stores.groups()::existing);
  }

  @Override
  public boolean lacks(long id) {
    return !groups.containsKey(id);
  }

  @Override
  public void read() {
    locked.forEach(
        group ->
            groups.put(group.progress().groupId(), new LockedGroup(stores, group, failures, work)));
    track(expectedEvents);
    storedReceives.read();
  }

  /** Reads unfinished events, unless this transaction knows them already. */
  void track(Set<UnfinishedEvent.Key> keys) {
    for (UnfinishedEventRange row : stores.unfinished().find(keys)) {
      Optional.ofNullable(groups.get(row.first().key().groupId()))
          .ifPresent(group -> group.events().track(row));
    }
  }

  /**
   * Returns a locked group.
   *
   * @throws NotFoundException if the group was deleted
   * @throws RestanteException RECOVERY_REQUIRED if its counters are inconsistent
   */
  LockedGroup group(GroupEntry entry) {
    LockedGroup group = groups.get(entry.id());
    if (group == null) {
      throw new NotFoundException();
    }
    group.stored().progress().requireConsistent();
    addresses.put(entry.id(), entry.address());
    return group;
  }

  EventCache cache() {
    return cache;
  }

  StoredReceiveBuffer storedReceives() {
    return storedReceives;
  }

  /**
   * Reads the events of a group that can be leased again, also those that earlier commands have
   * made available.
   */
  void readDue(LockedGroup group) {
    GroupWorkingSet events = group.events();
    if (events.hasFinished() || (group.isModified() && !events.knowsAllDue())) {
      flush();
    }
    if (!events.knowsAllDue()) {
      events.readDue(stores.unfinished(), work.now());
    }
  }

  /** Moves a group past excluded events, unless it has changed since they were examined. */
  void skip(LockedGroup group, ExcludedEventRange excluded) {
    if (excluded.last() != null
        && excluded.last().topicId() == group.topicId()
        && excluded.filter().equals(group.settings().filter())
        && excluded.after() <= group.window().issued()
        && !group.isPaused()
        && !group.stored().hasLostEvents()
        && cache.isStored(excluded.last())) {
      group.examine(excluded.through());
    }
  }

  /** Returns when the next event of a group can be leased again that cannot be leased now. */
  Optional<Instant> nextDue(LockedGroup group) {
    if (group.progress().unfinished() == 0) {
      return Optional.empty();
    }
    flush();
    return stores.unfinished().nextDue(group.id(), work.now()).filter(LeasePin.END::isAfter);
  }

  @Override
  public void addToSavepoint(UnitOfWorkSavepoint savepoint, Set<Long> ids) {
    failures.addToSavepoint(savepoint);
    groups.forEach(
        (id, group) -> {
          if (ids.contains(id)) {
            group.addToSavepoint(savepoint);
          }
        });
  }

  /** Stores the changes of unfinished events, and moves the checkpoints behind finished ones. */
  private void flush() {
    storeEvents();
    groups.values().forEach(group -> group.advance(this::storeEvents));
  }

  private void storeEvents() {
    EventChangeSet changes = new EventChangeSet();
    groups.values().stream()
        .filter(LockedGroup::isModified)
        .forEach(group -> group.events().moveChangesTo(changes));
    stores.unfinished().delete(changes.removed());
    stores.unfinished().insert(changes.added());
    stores.unfinished().update(changes.changed());
    stores.dead().delete(changes.forgotten());
    stores.dead().store(changes.parked());
    failures.write();
    changes.forgotten().stream()
        .collect(Collectors.groupingBy(key -> groups.get(key.groupId()).topicId()))
        .forEach(stores.dead()::deleteRemoved);
    changes.parked().stream()
        .filter(dead -> !dead.redriven())
        .collect(Collectors.groupingBy(DeadEvent::topicId))
        .forEach(this::publishReferences);
  }

  /** Adds references to new dead letters to the outbox. */
  private void publishReferences(long topicId, List<DeadEvent> parked) {
    Map<Long, StoredEvent> events =
        stores.events().at(topicId, parked.stream().map(DeadEvent::position).toList());
    for (DeadEvent dead : parked) {
      StoredEvent event = events.get(dead.position());
      work.add(
          dead.reference(addresses.get(dead.groupId()), event == null ? null : event.eventId())
              .intent(work.now()));
    }
  }

  @Override
  public void write() {
    flush();
    List<LockedGroup> modified = groups.values().stream().filter(LockedGroup::isModified).toList();
    modified.forEach(group -> group.order().write());
    stores.groups().save(modified.stream().map(LockedGroup::progress).toList());
    storedReceives.write();
    modified.stream()
        .filter(group -> group.progress().arrivals() > group.stored().progress().arrivals())
        .forEach(group -> work.notifyConsumers(ResourceKind.GROUP.resource(group.id())));
  }
}
