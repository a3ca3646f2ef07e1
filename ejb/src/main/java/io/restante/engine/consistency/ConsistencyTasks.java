package io.restante.engine.consistency;

import io.restante.engine.resource.ResourceKind;
import io.restante.platform.job.MaintenanceTask;
import io.restante.platform.metrics.MeterFactory;
import io.restante.platform.metrics.MetricDefinition;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Instance;
import jakarta.enterprise.inject.Produces;
import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;

/** The periodic tasks that check the counters of all resources, and count the inconsistent ones. */
@ApplicationScoped
class ConsistencyTasks {
  private final Map<ResourceKind, AtomicLong> marked = new EnumMap<>(ResourceKind.class);

  @Produces
  MaintenanceTask check(PeriodicCheck check) {
    return MaintenanceTask.hourly("17", "45", "compare counters with rows", check::begin)
        .alsoInAPause();
  }

  @Produces
  MaintenanceTask checkOlder(PeriodicCheck check) {
    return MaintenanceTask.at("1/10", "compare the counters of older resources", check::step)
        .alsoInAPause();
  }

  /**
   * Updates the metrics {@code restante_mailbox_inconsistent} and {@code
   * restante_queue_inconsistent}.
   */
  @Produces
  MaintenanceTask count(
      ConsistencyTransaction transaction, MeterFactory meters, @Any Instance<CountStore<?>> kinds) {
    for (CountStore<?> resources : kinds) {
      AtomicLong count = new AtomicLong();
      marked.put(resources.kind(), count);
      String label = resources.kind().label();
      meters.gauge(
          new MetricDefinition(
              "restante_" + label + "_inconsistent",
              "Resources of the kind " + label + " whose counters need a repair"),
          count::get);
    }
    return MaintenanceTask.at(
            "7/10",
            "count inconsistent resources",
            () -> kinds.forEach(kind -> marked.get(kind.kind()).set(transaction.countMarked(kind))))
        .alsoInAPause();
  }
}
