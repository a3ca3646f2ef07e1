package io.restante.delivery.push;

import io.restante.access.Capability;
import io.restante.monitoring.overview.AttentionCondition;
import io.restante.monitoring.overview.OverviewBuilder;
import io.restante.monitoring.overview.OverviewFinding;
import io.restante.monitoring.overview.OverviewPart;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Instant;
import java.util.List;

/**
 * Reports to the overview the push subscriptions that back off or fail. The resource of an entry is
 * their queue or group.
 */
@ApplicationScoped
class PushOverview implements OverviewPart {
  private static final String GROUP = "CONCAT(r.name, '/groups/', g.name)";
  private static final AttentionCondition FAILING =
      AttentionCondition.failing("push", "p.failing_since", "p.last_error", "NULL");

  private static final String LAST_CALL_FAILED =
      "p.failing_since IS NULL AND p.failed_at > clock.now - INTERVAL 1 HOUR"
          + " AND (p.accepted_at IS NULL OR p.accepted_at < p.failed_at)";

  @Override
  public void addTo(OverviewBuilder overview) {
    OverviewBuilder.Rows queues =
        overview
            .rows("queues", "push p STRAIGHT_JOIN queue r ON r.id = p.queue_id", "r.id", "r.name")
            .granted(List.of(Capability.QUEUE_MANAGE, Capability.QUEUE_INSPECT), "r.name");
    OverviewBuilder.Rows groups =
        overview
            .rows(
                "topics",
                "push p STRAIGHT_JOIN topic_group g ON g.id = p.group_id STRAIGHT_JOIN topic r ON r.id = g.topic_id",
                "g.id",
                GROUP)
            .granted(List.of(Capability.TOPIC_READ), "r.name")
            .granted(List.of(Capability.GROUP_MANAGE), GROUP);
    for (OverviewBuilder.Rows rows : List.of(queues, groups)) {
      rows.check(FAILING);
      rows.where(LAST_CALL_FAILED)
          .first(
              "p.failed_at, p.failed_with", row -> finding(row.text(), row.instant(), row.text()))
          .forEach(overview::add);
    }
  }

  private static OverviewFinding finding(String resource, Instant time, String code) {
    return new OverviewFinding(
        "PUSH_FAILED",
        resource,
        null,
        time,
        code,
        "The last call of its push has failed with "
            + code
            + ". Its messages can become dead letters.");
  }
}
