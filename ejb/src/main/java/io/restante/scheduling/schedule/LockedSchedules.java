package io.restante.scheduling.schedule;

import io.restante.engine.command.ParticipantFactory;
import io.restante.engine.command.UnitOfWork;
import io.restante.engine.command.UnitOfWorkParticipant;
import io.restante.engine.command.UnitOfWorkSavepoint;
import io.restante.engine.resource.ResourceKind;
import io.restante.error.ErrorCode;
import io.restante.schedule.ScheduleAddress;
import io.restante.scheduling.due.DueReports;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Locks the schedules for which one transaction sends, and writes their progress and their new
 * history entries.
 */
final class LockedSchedules implements UnitOfWorkParticipant {
  private final ScheduleStore store;
  private final HistoryStore history;
  private final DueReports reports;
  private final UnitOfWork work;
  private final SortedSet<Long> due = new TreeSet<>();
  private final Map<Long, Schedule> locked = new HashMap<>();
  private final Map<Long, Schedule> changed = new TreeMap<>();
  private final List<HistoryEntry> entries = new ArrayList<>();

  /** The factory that adds schedules to units of work. */
  @ApplicationScoped
  static class Factory implements ParticipantFactory {
    @Inject private ScheduleStore store;
    @Inject private HistoryStore history;
    @Inject private DueReports reports;

    @Override
    public ResourceKind kind() {
      return ResourceKind.SCHEDULE;
    }

    @Override
    public boolean needsWorkers() {
      return false;
    }

    @Override
    public UnitOfWorkParticipant join(UnitOfWork work) {
      return new LockedSchedules(store, history, reports, work);
    }
  }

  private LockedSchedules(
      ScheduleStore store, HistoryStore history, DueReports reports, UnitOfWork work) {
    this.store = store;
    this.history = history;
    this.reports = reports;
    this.work = work;
  }

  static LockedSchedules of(UnitOfWork work) {
    return work.participant(ResourceKind.SCHEDULE, LockedSchedules.class);
  }

  /** Declares a schedule that is locked only if it is free. */
  void expectDue(long id) {
    due.add(id);
  }

  @Override
  public Set<Long> lock(SortedSet<Long> ids, boolean waiting) {
    store.lock(ids, waiting).forEach(schedule -> locked.put(schedule.id(), schedule));
    return waiting
        ? Set.of()
        : UnitOfWorkParticipant.skipped(ids, locked.keySet().stream(), store::existing);
  }

  @Override
  public void lockIfFree() {
    store.lock(due, false).forEach(schedule -> locked.put(schedule.id(), schedule));
  }

  @Override
  public void read() {}

  /**
   * Returns a schedule if it is locked, and still has the revision with which a command was made.
   */
  Optional<Schedule> find(long id, long revision) {
    return Optional.ofNullable(locked.get(id)).filter(schedule -> schedule.revision() == revision);
  }

  /** Returns the instants that earlier transactions have sent. */
  Set<Instant> sent(long id, Instant first, Instant last) {
    return history.sent(id, first, last);
  }

  /** Adds an entry to the history, and stores the progress of its schedule. */
  void add(HistoryEntry entry) {
    entries.add(entry);
    changed.put(entry.scheduleId(), locked.get(entry.scheduleId()));
    reports.decided(work, ResourceKind.SCHEDULE, entry.outcome(), entry.count());
  }

  void refuse(Schedule schedule, ErrorCode code) {
    schedule.progress().refuse(code, work.now());
    changed.put(schedule.id(), schedule);
    ScheduleAddress address = schedule.address();
    reports.refused(
        work,
        ResourceKind.SCHEDULE,
        address.domain() + "/" + address.schedule(),
        schedule.progress().refusal());
  }

  @Override
  public void addToSavepoint(UnitOfWorkSavepoint savepoint, Set<Long> ids) {
    throw new UnsupportedOperationException("Schedules are no members of atomic commands.");
  }

  @Override
  public void write() {
    store.saveProgress(changed.values());
    history.add(entries);
  }
}
