package io.restante.topic.administration;

import io.restante.overview.AttentionReason;
import io.restante.overview.Condition;
import io.restante.overview.OverviewPart;
import io.restante.overview.Survey;
import jakarta.enterprise.context.ApplicationScoped;

/** The topics that need attention. A topic that drops its oldest events is meant to be full. */
@ApplicationScoped
class TopicOverview implements OverviewPart {

  @Override
  public void addTo(Survey survey) {
    survey
        .rows(new TopicList())
        .check(
            Condition.since(AttentionReason.INCONSISTENT, "c.inconsistent_since"),
            Condition.nearlyFull("IF(r.when_full = 'REFUSE', " + TopicList.FULL_PERCENT + ", 0)"));
  }
}
