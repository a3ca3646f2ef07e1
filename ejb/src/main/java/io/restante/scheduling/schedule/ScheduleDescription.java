package io.restante.scheduling.schedule;

import io.restante.engine.resource.ResourceKind;
import io.restante.monitoring.gauge.GaugedKind;
import io.restante.monitoring.overview.AttentionCondition;
import io.restante.monitoring.overview.OverviewBuilder;
import io.restante.monitoring.overview.OverviewPart;
import io.restante.schedule.ScheduleState;
import io.restante.scheduling.due.DueReports;
import io.restante.scheduling.schedule.HistoryEntry.Outcome;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;

/**
 * Defines the gauges of schedules, and reports to the overview the schedules that cannot send.
 * {@link ScheduleList} has their table and their states.
 */
@ApplicationScoped
class ScheduleDescription implements OverviewPart {

  /** Also registers the counters of schedules. */
  @Produces
  GaugedKind gauges(DueReports reports) {
    reports.register(
        ResourceKind.SCHEDULE,
        Outcome.SENT,
        Outcome.DUPLICATE,
        Outcome.LATE,
        Outcome.OVERLAP,
        Outcome.EXPIRED);
    return GaugedKind.ByState.of(
        "schedules",
        "schedule r",
        ScheduleState.values(),
        state -> new ScheduleList(state, null).filter());
  }

  /** Adds the schedules that cannot send. */
  @Override
  public void addTo(OverviewBuilder overview) {
    ScheduleList refused = new ScheduleList(ScheduleState.REFUSED, null);
    overview
        .rows(refused)
        .where(refused.filter())
        .check(AttentionCondition.failing("schedule", "r.refused_at", "r.refusal", "r.target"));
  }
}
