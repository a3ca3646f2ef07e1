package io.restante.node.health;

import io.restante.access.service.AccessControl;
import io.restante.engine.notification.StreamLimits;
import io.restante.monitoring.overview.OverviewBuilder;
import io.restante.monitoring.overview.OverviewFinding;
import io.restante.monitoring.overview.OverviewPart;
import io.restante.node.ThisNode;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;

/** Shows administrators that this node has reached its limit of event streams. */
@ApplicationScoped
class StreamFindings implements OverviewPart {

  private StreamLimits limits;
  private AccessControl access;
  private ThisNode node;

  /** For the container. */
  protected StreamFindings() {}

  @Inject
  StreamFindings(StreamLimits limits, AccessControl access, ThisNode node) {
    this.limits = limits;
    this.access = access;
    this.node = node;
  }

  @Override
  public void addTo(OverviewBuilder overview) {
    if (limits.hasRecentlyRefused() && access.isAdministrator(overview.caller())) {
      overview.add(
          new OverviewFinding(
              "STREAMS_REFUSED", "nodes/" + node.name(), null, null, null, limits.warning()));
    }
  }
}
