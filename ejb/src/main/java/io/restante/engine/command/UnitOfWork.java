package io.restante.engine.command;

import io.restante.access.audit.AuditEntry;
import io.restante.engine.outbox.OutboxIntent;
import io.restante.engine.prepared.PreparedCommitChanges;
import io.restante.engine.prepared.PreparedStore;
import io.restante.engine.resource.ResourceId;
import io.restante.engine.resource.ResourceKind;
import io.restante.platform.time.ClockReading;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Everything that one transaction has locked, read and changed. Commands change the participants,
 * and later commands see these changes. {@link CommandTransaction} writes them at the end.
 */
public final class UnitOfWork {
  private final Map<ResourceKind, ParticipantFactory> factories;
  private final Map<ResourceKind, UnitOfWorkParticipant> participants =
      new EnumMap<>(ResourceKind.class);
  private final Set<ResourceId> lockedByOthers = new HashSet<>();
  private final SortedSet<Long> declaredEvents = new TreeSet<>();
  private final Set<Long> openEvents = new HashSet<>();
  private final SortedSet<Long> finishedEvents = new TreeSet<>();
  private final List<OutboxIntent> intents = new ArrayList<>();
  private final List<AuditEntry> audits = new ArrayList<>();
  private final List<AuditEntry> auditsOfChanges = new ArrayList<>();
  private final Set<ResourceId> notified = new LinkedHashSet<>();
  private final List<Runnable> afterCommit = new ArrayList<>();
  private final RunMode run;
  private final PreparedCommitChanges prepared;
  private ClockReading time;
  private boolean requiresFlush;
  private boolean isOnWorker;

  /** The transaction of a unit of work. */
  enum RunMode {
    /** The first run of a batch. */
    FIRST,
    /** A later run of a batch, after a run that has failed. */
    REPEATED,
    /** In the caller's transaction. Later changes can follow, and only the caller can repeat it. */
    WITH_CALLER
  }

  UnitOfWork(Map<ResourceKind, ParticipantFactory> factories, PreparedStore store, RunMode run) {
    this.prepared = new PreparedCommitChanges(store);
    this.factories = factories;
    this.run = run;
  }

  /** Returns true in the transaction of a caller, and false in a batch. */
  public boolean isOfCaller() {
    return run == RunMode.WITH_CALLER;
  }

  /** Returns true if the requests of other resources wait for this thread. */
  public boolean isOnWorker() {
    return isOnWorker;
  }

  /** Returns true if participants may use and store {@link ResourceStateCache}. */
  public boolean isRemembering() {
    return run != RunMode.WITH_CALLER;
  }

  /**
   * Returns true if participants may insert rows without a check that they are new. If one is not,
   * the transaction fails, and is repeated with the check.
   */
  public boolean mayInsertUnchecked() {
    return run == RunMode.FIRST;
  }

  /**
   * Makes the checks that {@link #mayInsertUnchecked} has saved. Returns true if a row is not new.
   */
  public boolean findDuplicates() {
    boolean found = false;
    for (UnitOfWorkParticipant participant : participants.values()) {
      found |= participant.findDuplicates();
    }
    return found;
  }

  /**
   * Declares that an outcome rests on stored rows. The commit then flushes the log, also if the
   * transaction changes nothing.
   */
  public void requireFlush() {
    requiresFlush = true;
  }

  boolean requiresFlush() {
    return requiresFlush;
  }

  /** Runs an action after the commit, before consumers are notified. */
  public void afterCommit(Runnable action) {
    afterCommit.add(action);
  }

  /**
   * Sets a savepoint, to which the unit of work can roll back if a command must not do only a part
   * of its changes. It undoes the audit records of changes, but not those of refusals.
   *
   * @param resources the resources of the command
   */
  public UnitOfWorkSavepoint savepoint(Collection<ResourceId> resources) {
    UnitOfWorkSavepoint savepoint = new UnitOfWorkSavepoint();
    byKind(resources).forEach((kind, ids) -> participants.get(kind).addToSavepoint(savepoint, ids));
    savepoint.keep(openEvents);
    savepoint.keep(finishedEvents);
    savepoint.keep(intents);
    savepoint.keep(auditsOfChanges);
    savepoint.keep(notified);
    savepoint.keep(afterCommit);
    return savepoint;
  }

  public PreparedCommitChanges prepared() {
    return prepared;
  }

  /** Returns the resources of one kind. */
  public <P extends UnitOfWorkParticipant> P participant(ResourceKind kind, Class<P> type) {
    return type.cast(participants.computeIfAbsent(kind, key -> factories.get(key).join(this)));
  }

  /**
   * Returns when the resources were locked. All commands use this time. An earlier one would be
   * wrong, because the transaction may have waited for the locks for seconds.
   */
  public Instant now() {
    return time.now();
  }

  /** Returns {@link #now} with the time of the database, for expiry. */
  public ClockReading time() {
    return time;
  }

  /** Declares that a command carries out an outbox event. */
  public void expectEvent(long eventId) {
    declaredEvents.add(eventId);
  }

  /** Returns true if the outbox event is not carried out yet. */
  public boolean isOpen(long eventId) {
    return openEvents.contains(eventId);
  }

  /** Marks an outbox event as carried out by this transaction. */
  public void finish(long eventId) {
    openEvents.remove(eventId);
    finishedEvents.add(eventId);
  }

  /** Adds an event to the outbox. */
  public void add(OutboxIntent intent) {
    intents.add(intent);
  }

  /** Adds the audit record of a refusal. It stays if the unit of work rolls back to a savepoint. */
  public void audit(AuditEntry entry) {
    audits.add(entry);
  }

  /** Adds the audit record of a change. It is undone with the change. */
  public void auditChange(AuditEntry entry) {
    auditsOfChanges.add(entry);
  }

  /** Notifies consumers that wait for the resource, after the commit. */
  public void notifyConsumers(ResourceId resource) {
    notified.add(resource);
  }

  /** Locks the resources kind by kind, in the order of {@link ResourceKind}. */
  void lock(Collection<ResourceId> resources, boolean waiting) {
    isOnWorker = !waiting;
    Map<ResourceKind, SortedSet<Long>> ids = byKind(resources);
    for (ResourceKind kind : ResourceKind.values()) {
      if (ids.containsKey(kind)) {
        participant(kind, UnitOfWorkParticipant.class)
            .lock(ids.get(kind), waiting)
            .forEach(id -> lockedByOthers.add(kind.resource(id)));
      }
      if (participants.containsKey(kind)) {
        participants.get(kind).lockIfFree();
      }
    }
  }

  private static Map<ResourceKind, SortedSet<Long>> byKind(Collection<ResourceId> resources) {
    Map<ResourceKind, SortedSet<Long>> ids = new EnumMap<>(ResourceKind.class);
    resources.forEach(
        resource ->
            ids.computeIfAbsent(resource.kind(), kind -> new TreeSet<>()).add(resource.id()));
    return ids;
  }

  void read(ClockReading lockedAt) {
    time = lockedAt;
    participants.values().forEach(UnitOfWorkParticipant::read);
  }

  SortedSet<Long> declaredEvents() {
    return declaredEvents;
  }

  void open(Set<Long> events) {
    openEvents.addAll(events);
  }

  /** Returns the first of the resources that another transaction has locked. */
  Optional<ResourceId> lockedByOthers(Collection<ResourceId> resources) {
    return resources.stream().filter(lockedByOthers::contains).min(ResourceId.LOCK_ORDER);
  }

  /** Returns true if a resource that this unit of work was to lock does not exist any more. */
  public boolean isDeleted(ResourceId resource) {
    return participants.get(resource.kind()).lacks(resource.id())
        && !lockedByOthers.contains(resource);
  }

  Stream<ResourceId> deletedReferences() {
    return participants.values().stream().flatMap(UnitOfWorkParticipant::deletedReferences);
  }

  void write() {
    prepared.write();
    participants.values().forEach(UnitOfWorkParticipant::write);
  }

  List<OutboxIntent> intents() {
    return intents;
  }

  SortedSet<Long> finishedEvents() {
    return finishedEvents;
  }

  List<AuditEntry> audits() {
    return Stream.concat(audits.stream(), auditsOfChanges.stream()).toList();
  }

  Set<ResourceId> notified() {
    return notified;
  }

  List<Runnable> afterCommit() {
    return afterCommit;
  }
}
