package io.restante.monitoring.overview;

import io.restante.access.service.AccessControl;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;

/**
 * Shows administrators the result of the last check of this node's Artemis. The check is in the web
 * module, whose beans {@link Overviews} cannot see.
 */
@ApplicationScoped
public class ArtemisOverview implements OverviewPart {

  @Inject private AccessControl access;

  private volatile List<OverviewFinding> findings = List.of();

  public void replace(List<OverviewFinding> current) {
    findings = List.copyOf(current);
  }

  @Override
  public void addTo(OverviewBuilder overview) {
    if (!findings.isEmpty() && access.isAdministrator(overview.caller())) {
      findings.forEach(overview::add);
    }
  }
}
