package io.restante.queue.diagnosis;

import io.restante.monitoring.overview.OverviewBuilder;
import io.restante.monitoring.overview.OverviewFinding;
import io.restante.monitoring.overview.OverviewPart;
import io.restante.queue.administration.QueueDescription;
import io.restante.queue.store.IgnoredGroups;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;

/** Reports to the overview the queues that get a {@code JMSXGroupID}, but keep no order. */
@ApplicationScoped
class IgnoredGroupFindings implements OverviewPart {
  private IgnoredGroups ignored;
  private QueueDescription queues;

  protected IgnoredGroupFindings() {}

  @Inject
  IgnoredGroupFindings(IgnoredGroups ignored, QueueDescription queues) {
    this.ignored = ignored;
    this.queues = queues;
  }

  @Override
  public void addTo(OverviewBuilder overview) {
    List<Long> ids = ignored.queueIds();
    if (!ids.isEmpty()) {
      overview
          .rows(queues, ids, "queue r ON r.id = k.id")
          .where("r.ordering = 'COMPETING'")
          .first("r.id", row -> finding(row.text()))
          .forEach(overview::add);
    }
  }

  private static OverviewFinding finding(String queue) {
    return new OverviewFinding(
        "MESSAGE_GROUPS_IGNORED",
        queue,
        null,
        null,
        null,
        "It gets messages with a JMSXGroupID, and can deliver them in any order. "
            + IgnoredGroups.REMEDY);
  }
}
