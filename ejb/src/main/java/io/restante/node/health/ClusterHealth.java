package io.restante.node.health;

import io.restante.access.Caller;
import io.restante.access.service.AccessControl;
import io.restante.engine.consistency.ConsistencyCheck;
import io.restante.monitoring.overview.Attention;
import io.restante.monitoring.overview.AttentionReason;
import io.restante.monitoring.overview.OverviewBuilder;
import io.restante.monitoring.overview.OverviewPart;
import io.restante.node.NodeHealth;
import io.restante.node.NodeRegistry;
import io.restante.node.NodeState;
import io.restante.node.NodeStatus;
import io.restante.node.ThisNode;
import io.restante.platform.database.FailureLog;
import io.restante.platform.dispatch.DispatchGate;
import io.restante.platform.job.MaintenanceTask;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Inject;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Reports the readiness of all nodes to administrators. Each node stores its own readiness in its
 * row every ten seconds.
 */
@ApplicationScoped
public class ClusterHealth implements OverviewPart {
  @Inject private NodeRegistry registry;
  @Inject private ThisNode thisNode;
  @Inject private ReadinessChecks readiness;
  @Inject private ConsistencyCheck consistency;
  @Inject private AccessControl access;
  @Inject private HealthGauges gauges;
  @Inject private DispatchGate gate;

  @Produces
  MaintenanceTask task(ClusterHealth nodes) {
    gauges.register();
    return MaintenanceTask.at("6/10", "report the readiness of this node", nodes::report)
        .urgent()
        .alsoInAPause();
  }

  void report() {
    List<HealthCheck> checks = readiness.checks();
    gauges.set(checks);
    registry.report(
        new NodeHealth(
            NodeStatus.valueOf(HealthCheck.worst(checks).name()),
            new StoredChecks(checks, thisNode.commit().orElse(null)).write(),
            consistency.lastEnd()));
    FailureLog.committed();
  }

  /** Returns the nodes that have run within the last day, by name. */
  public List<NodeReport> list(Caller caller) {
    access.requireAdministrator(caller, "node.list");
    return registry.all().stream().map(ClusterHealth::reportOf).toList();
  }

  @Override
  public void addTo(OverviewBuilder overview) {
    if (access.isAdministrator(overview.caller())) {
      for (NodeReport node : list(overview.caller())) {
        trouble(node)
            .ifPresent(
                code ->
                    overview.add(
                        new Attention(
                            AttentionReason.NODE, "nodes/" + node.name(), null, null, code)));
      }
    }
  }

  /**
   * Returns SILENT, or the name of the worst check that has failed. A pause is no fault, and a
   * report can be older than the end of a restore.
   */
  private Optional<String> trouble(NodeReport node) {
    return node.status() == NodeStatus.SILENT
        ? Optional.of(NodeStatus.SILENT.name())
        : node.checks().stream()
            .filter(check -> check.status() != HealthCheck.Status.UP)
            .filter(check -> gate.isRestored() || !check.name().equals("dispatch"))
            .max(Comparator.comparing(HealthCheck::status))
            .map(HealthCheck::name);
  }

  private static NodeReport reportOf(NodeState node) {
    NodeHealth health = node.health();
    StoredChecks stored = StoredChecks.read(health.checks());
    return new NodeReport(
        node.name(),
        node.version(),
        stored.commit(),
        node.startedAt(),
        health.status(),
        stored.checks(),
        health.checkedAt(),
        node.seenAt());
  }
}
