package io.restante.schedule.service;

import io.restante.overview.AttentionReason;
import io.restante.overview.Condition;
import io.restante.overview.OverviewPart;
import io.restante.overview.Survey;
import io.restante.schedule.ScheduleState;
import jakarta.enterprise.context.ApplicationScoped;

/** The schedules that cannot send. */
@ApplicationScoped
class ScheduleOverview implements OverviewPart {

  @Override
  public void addTo(Survey survey) {
    ScheduleList refused = new ScheduleList(ScheduleState.REFUSED, null);
    survey
        .rows(refused)
        .where(refused.filter())
        .check(Condition.since(AttentionReason.FAILING, "r.refused_at").withCode("r.refusal"));
  }
}
