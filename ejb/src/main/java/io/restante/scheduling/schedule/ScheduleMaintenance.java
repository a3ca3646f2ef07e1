package io.restante.scheduling.schedule;

import io.restante.platform.config.SettingsReader;
import io.restante.platform.job.MaintenanceTask;
import io.restante.platform.time.ExpiryClock;
import io.restante.scheduling.schedule.plan.Timetable;
import jakarta.ejb.Stateless;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Inject;
import java.time.Clock;
import java.time.Duration;
import java.util.List;

/**
 * Deletes old history entries and ended schedules, and recalculates due times after an update of
 * the time zone data. Each batch is one transaction, and locks only the rows that it changes.
 */
@Stateless
public class ScheduleMaintenance {
  @Inject private ScheduleStore store;
  @Inject private HistoryStore history;
  @Inject private Clock clock;
  @Inject private ExpiryClock expiryClock;

  public int pruneHistory(Duration maxAge, int limit) {
    return history.prune(expiryClock.deletionTime().minus(maxAge), limit);
  }

  public int pruneEnded(Duration maxAge, int limit) {
    return store.prune(expiryClock.deletionTime().minus(maxAge), limit);
  }

  /** Calculates next instants again if this node has newer time zone data. */
  public int replan(int limit) {
    List<Schedule> schedules = store.lockWithOldZoneData(limit);
    for (Schedule schedule : schedules) {
      schedule.progress().replan(Timetable.of(schedule.plan()), clock.instant());
      schedule.updateDueAt();
    }
    store.saveProgress(schedules);
    return schedules.size();
  }

  @ApplicationScoped
  static class Tasks {
    @Produces
    MaintenanceTask prune(ScheduleMaintenance maintenance, SettingsReader settings) {
      Duration maxAge =
          settings.duration(
              "restante.schedule.history.max-age",
              Duration.ofDays(30),
              Duration.ofMinutes(1),
              Duration.ofDays(3650));
      return MaintenanceTask.inBatches(
              "43",
              "delete old occurrences and ended schedules",
              budget -> {
                budget.repeat(limit -> maintenance.pruneHistory(maxAge, limit));
                budget.repeat(limit -> maintenance.pruneEnded(maxAge, limit));
              })
          .withDueRows(HistoryStore.DECIDED, maxAge)
          .withDueRows(ScheduleStore.ENDED, maxAge);
    }

    @Produces
    MaintenanceTask replan(ScheduleMaintenance maintenance) {
      return MaintenanceTask.inBatches(
          "47", "apply new time zone data", budget -> budget.repeat(maintenance::replan));
    }
  }
}
