package io.restante.push;

import io.restante.access.Capability;
import io.restante.overview.AttentionReason;
import io.restante.overview.Condition;
import io.restante.overview.OverviewPart;
import io.restante.overview.Survey;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;

/** The pushes that back off. The resource of an entry is their queue or group. */
@ApplicationScoped
class PushOverview implements OverviewPart {
  private static final String GROUP = "CONCAT(r.name, '/groups/', g.name)";
  private static final Condition FAILING =
      Condition.since(AttentionReason.FAILING, "p.failing_since").withCode("p.last_error");

  @Override
  public void addTo(Survey survey) {
    survey
        .rows("queues", "push p STRAIGHT_JOIN queue r ON r.id = p.queue_id", "r.id", "r.name")
        .granted(List.of(Capability.QUEUE_MANAGE, Capability.QUEUE_INSPECT), "r.name")
        .check(FAILING);
    survey
        .rows(
            "topics",
            "push p STRAIGHT_JOIN topic_group g ON g.id = p.group_id STRAIGHT_JOIN topic r ON r.id = g.topic_id",
            "g.id",
            GROUP)
        .granted(List.of(Capability.TOPIC_READ), "r.name")
        .granted(List.of(Capability.GROUP_MANAGE), GROUP)
        .check(FAILING);
  }
}
