package io.restante.record.store;

import io.restante.overview.AttentionReason;
import io.restante.overview.Condition;
import io.restante.overview.OverviewPart;
import io.restante.overview.Survey;
import jakarta.enterprise.context.ApplicationScoped;

/** The collections that need attention. */
@ApplicationScoped
class CollectionOverview implements OverviewPart {

  @Override
  public void addTo(Survey survey) {
    survey
        .rows(new CollectionList())
        .check(
            Condition.since(AttentionReason.INCONSISTENT, "r.inconsistent_since"),
            Condition.nearlyFull(CollectionList.FULL_PERCENT));
  }
}
