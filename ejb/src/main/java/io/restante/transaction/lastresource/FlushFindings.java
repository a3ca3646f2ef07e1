package io.restante.transaction.lastresource;

import io.restante.access.service.AccessControl;
import io.restante.monitoring.overview.OverviewBuilder;
import io.restante.monitoring.overview.OverviewFinding;
import io.restante.monitoring.overview.OverviewPart;
import io.restante.node.ThisNode;
import io.restante.transaction.lastresource.table.ApplicationDatabases;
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
