package io.restante.transfer;

import io.restante.access.Capability;
import io.restante.overview.AttentionReason;
import io.restante.overview.Condition;
import io.restante.overview.OverviewPart;
import io.restante.overview.Survey;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;

/** The forwards that back off. The resource of an entry is their queue. */
@ApplicationScoped
class ForwardOverview implements OverviewPart {

  @Override
  public void addTo(Survey survey) {
    survey
        .rows("queues", new ForwardList().tables(), "r.id", "r.name")
        .granted(
            List.of(Capability.TRANSFER_OPERATE, Capability.QUEUE_MANAGE, Capability.QUEUE_INSPECT),
            "r.name")
        .check(
            Condition.since(AttentionReason.FAILING, "f.failing_since").withCode("f.last_error"));
  }
}
