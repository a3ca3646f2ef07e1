package io.restante.queue.selection;

import io.restante.platform.job.MaintenanceTask;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;

/** Registers the maintenance task that prunes the correlation id index. */
@ApplicationScoped
class SelectionTasks {
  @Produces
  MaintenanceTask pruneCorrelations(CorrelationIdIndex correlations) {
    return MaintenanceTask.inBatches(
        "5/10", "delete the correlation ids of finished messages", correlations::prune);
  }
}
