package io.restante.decision;

import io.restante.access.service.AccessControl;
import io.restante.decision.table.ApplicationDatabases;
import io.restante.node.ThisNode;
import io.restante.overview.OverviewFinding;
import io.restante.overview.OverviewPart;
import io.restante.overview.OverviewBuilder;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;

/** Reports the databases of applications that can lose a commit in a crash. */
@ApplicationScoped
public class FlushFindings implements OverviewPart {
  @Inject private ApplicationDatabases databases;
  @Inject private AccessControl access;
  @Inject private ThisNode node;

  @Override
  public void addTo(OverviewBuilder overview) {
    if (access.isAdministrator(overview.caller())) {
      for (String warning : databases.flushWarnings()) {
        overview.add(
            new OverviewFinding(
                "COMMITS_NOT_DURABLE", "nodes/" + node.name(), null, null, null, warning));
      }
    }
  }
}
