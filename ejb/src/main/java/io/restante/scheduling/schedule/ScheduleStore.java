package io.restante.scheduling.schedule;

import io.restante.platform.database.BulkInsert;
import io.restante.platform.database.OldestEntryFinder;
import io.restante.platform.database.ResultRow;
import io.restante.platform.database.RowLock;
import io.restante.platform.database.SqlStatement;
import io.restante.platform.database.TimeIndex;
import io.restante.schedule.ScheduleAddress;
import io.restante.scheduling.schedule.plan.Timetable;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Table {@code schedule}. A transaction locks its schedules by ascending id, before it writes their
 * content and history.
 */
@ApplicationScoped
class ScheduleStore {
  private static final RowLock<Schedule> LOCK =
      new RowLock<>(Schedule.COLUMNS, "schedule r", "r.id", "", Schedule::new);
  private static final SqlStatement FIND =
      new SqlStatement(
          "SELECT "
              + Schedule.COLUMNS
              + " FROM schedule r JOIN domain o ON o.id = r.domain_id"
              + " WHERE o.name = ? AND r.name = ?");
  private static final BulkInsert<Schedule> SAVE_PROGRESS =
      new BulkInsert<>(
          "UPDATE schedule SET "
              + String.join(" = ?, ", ScheduleProgress.COLUMNS)
              + " = ? WHERE id = ?",
          (schedule, row) -> {
            schedule.progress().bindTo(row);
            row.setLong(ScheduleProgress.COLUMNS.size() + 1, schedule.id());
          });
  private static final SqlStatement OLD_ZONE_DATA =
      new SqlStatement(
          "SELECT id FROM schedule FORCE INDEX (schedule_zone_data) WHERE zone_data < ? LIMIT ?");

  private static final SqlStatement DELETE = new SqlStatement("DELETE FROM schedule WHERE id = ?");
  static final TimeIndex ENDED = TimeIndex.of("schedule", "schedule_ended", "ended_at");

  @PersistenceContext private EntityManager entities;
  @Inject private OldestEntryFinder oldestEntries;

  /** Returns a schedule, read without a lock. */
  Optional<Schedule> find(ScheduleAddress address) {
    return FIND.list(entities, Schedule::new, address.domain(), address.schedule()).stream()
        .findFirst();
  }

  /** Returns schedules, read without a lock. */
  List<Schedule> read(Collection<Long> ids) {
    return LOCK.read(entities, ids);
  }

  Optional<Schedule> lock(ScheduleAddress address) {
    return find(address)
        .flatMap(found -> lock(new TreeSet<>(List.of(found.id())), true).stream().findFirst());
  }

  List<Schedule> lock(SortedSet<Long> ids, boolean waiting) {
    return ids.isEmpty() ? List.of() : LOCK.lock(entities, ids, waiting);
  }

  List<Long> existing(Collection<Long> ids) {
    return LOCK.existing(entities, ids);
  }

  /**
   * Locks schedules that were planned with older time zone data, unless another transaction holds
   * them.
   */
  List<Schedule> lockWithOldZoneData(int limit) {
    return lock(
        new TreeSet<>(OLD_ZONE_DATA.list(entities, ResultRow::number, Timetable.zoneData(), limit)),
        false);
  }

  /**
   * Stores a new or locked schedule. It does not stay in the persistence context, because SQL may
   * change its row.
   */
  void save(Schedule schedule) {
    Schedule managed = schedule.id() == 0 ? schedule : entities.merge(schedule);
    entities.persist(managed);
    entities.flush();
    entities.detach(managed);
  }

  void saveProgress(Collection<Schedule> schedules) {
    SAVE_PROGRESS.run(entities, schedules);
  }

  /** Deletes a locked schedule and its content. */
  void delete(long id) {
    DELETE.execute(entities, id);
  }

  int prune(Instant endedUntil, int limit) {
    return oldestEntries.delete(ENDED, endedUntil, limit);
  }
}
