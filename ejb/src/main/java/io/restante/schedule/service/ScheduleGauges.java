package io.restante.schedule.service;

import io.restante.due.service.DueReports;
import io.restante.gauge.GaugedKind;
import io.restante.resource.ResourceKind;
import io.restante.schedule.ScheduleState;
import io.restante.schedule.service.HistoryEntry.Outcome;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;

/** The gauges of schedules. Their counters are registered at the same time. */
@ApplicationScoped
class ScheduleGauges {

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
}
