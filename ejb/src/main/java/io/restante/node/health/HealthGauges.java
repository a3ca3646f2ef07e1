package io.restante.node.health;

import io.restante.platform.metrics.MeterFactory;
import io.restante.platform.metrics.MetricDefinition;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Publishes the last result of each readiness check of this node as the metric {@code
 * restante_health_status}. A check that cannot run without the database keeps its result.
 */
@ApplicationScoped
class HealthGauges {
  private static final MetricDefinition STATUS =
      new MetricDefinition(
          "restante_health_status",
          "Result of a readiness check: 0 is UP, 1 is DEGRADED, 2 is DOWN");

  private static final List<String> CHECKS =
      List.of("database", "schema", "clock", "nodes", "dispatch", "messaging", "timers");

  private final Map<String, HealthCheck.Status> results = new ConcurrentHashMap<>();

  @Inject private MeterFactory meters;

  /** Registers the gauges. No timer runs before the node has started, so the schema is DOWN. */
  void register() {
    results.put("schema", HealthCheck.Status.DOWN);
    for (String check : CHECKS) {
      meters.gauge(
          STATUS, () -> value(results.getOrDefault(check, HealthCheck.Status.UP)), "check", check);
    }
  }

  void set(List<HealthCheck> checks) {
    checks.forEach(check -> results.put(check.name(), check.status()));
  }

  private static int value(HealthCheck.Status status) {
    return switch (status) {
      case UP -> 0;
      case DEGRADED -> 1;
      case DOWN -> 2;
    };
  }
}
