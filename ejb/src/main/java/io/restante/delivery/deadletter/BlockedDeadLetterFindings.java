package io.restante.delivery.deadletter;

import io.restante.access.Capability;
import io.restante.monitoring.overview.OverviewBuilder;
import io.restante.monitoring.overview.OverviewFinding;
import io.restante.monitoring.overview.OverviewPart;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;

/** Reports to the overview the routes that cannot move dead letters to their target. */
@ApplicationScoped
class BlockedDeadLetterFindings implements OverviewPart {
  private static final String GROUP = "CONCAT(r.name, '/groups/', g.name)";

  /** A mistyped name shows before the first dead letter. */
  private static final String NO_TARGET =
      "NOT EXISTS (SELECT 1 FROM queue t WHERE t.domain_id = r.domain_id AND t.name = x.target)";

  @Override
  public void addTo(OverviewBuilder overview) {
    OverviewBuilder.Rows queues =
        overview
            .rows(
                "queues", "dead_letter_route x JOIN queue r ON r.id = x.queue_id", "r.id", "r.name")
            .granted(List.of(Capability.QUEUE_MANAGE, Capability.QUEUE_INSPECT), "r.name");
    OverviewBuilder.Rows groups =
        overview
            .rows(
                "topics",
                "dead_letter_route x JOIN topic_group g ON g.id = x.group_id JOIN topic r ON r.id = g.topic_id",
                "g.id",
                GROUP)
            .granted(List.of(Capability.TOPIC_READ), "r.name")
            .granted(List.of(Capability.GROUP_MANAGE), GROUP);
    for (OverviewBuilder.Rows rows : List.of(queues, groups)) {
      rows.where("(x.failing_since IS NOT NULL OR " + NO_TARGET + ")")
          .first(
              "x.failing_since, COALESCE(x.last_error, 'NOT_FOUND'), COALESCE(x.error_detail,"
                  + " CONCAT('Dead letters cannot be moved, because there is no queue ', x.target, '.'))",
              row ->
                  new OverviewFinding(
                      "NOT_MOVED", row.text(), null, row.instant(), row.text(), row.text()))
          .forEach(overview::add);
    }
  }
}
