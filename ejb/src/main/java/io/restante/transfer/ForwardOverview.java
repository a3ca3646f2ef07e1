package io.restante.transfer;

import io.restante.overview.AttentionReason;
import io.restante.overview.Condition;
import io.restante.overview.OverviewPart;
import io.restante.overview.Survey;
import jakarta.enterprise.context.ApplicationScoped;

/** The forwards that back off. The resource of an entry is their queue. */
@ApplicationScoped
class ForwardOverview implements OverviewPart {

  @Override
  public void addTo(Survey survey) {
    survey
        .rows(new ForwardList())
        .check(
            Condition.since(AttentionReason.FAILING, "f.failing_since").withCode("f.last_error"));
  }
}
