package io.restante.node.health;

import io.restante.access.service.AccessControl;
import io.restante.monitoring.overview.OverviewBuilder;
import io.restante.monitoring.overview.OverviewFinding;
import io.restante.monitoring.overview.OverviewPart;
import io.restante.node.ThisNode;
import io.restante.platform.job.DueWorkMonitor;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.time.Duration;

/** Reports to administrators the background tasks whose oldest due work is old and grows. */
@ApplicationScoped
class DueWorkFindings implements OverviewPart {
  @Inject private DueWorkMonitor monitor;
  @Inject private AccessControl access;
  @Inject private ThisNode node;
  @Inject private Clock clock;

  @Override
  public void addTo(OverviewBuilder overview) {
    if (access.isAdministrator(overview.caller())) {
      monitor.fallingBehind().forEach((task, age) -> overview.add(finding(task, age)));
    }
  }

  private OverviewFinding finding(String task, Duration age) {
    String detail =
        "The task \"%s\" falls behind: its oldest work has been due for %d minutes. Check that its timer is not suspended, and the load of the database."
            .formatted(task, age.toMinutes());
    return new OverviewFinding(
        "TASK_BEHIND", "nodes/" + node.name(), null, clock.instant().minus(age), task, detail);
  }
}
