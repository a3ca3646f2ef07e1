package io.restante.engine.outbox;

import io.restante.platform.database.BoundedSweep;
import io.restante.platform.job.MaintenanceTask;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;

/** The periodic tasks that publish, reconcile, prune and count outbox events. */
@ApplicationScoped
class OutboxTasks {
  private static final int RECONCILED_BATCHES = 20;

  /**
   * Publishes events that are due. Commits on this node do that at once. The task finds events that
   * other nodes left, and those that are due again.
   */
  @Produces
  MaintenanceTask publish(OutboxDispatch dispatch) {
    return MaintenanceTask.at("*", "publish outbox events", dispatch::publishSoon);
  }

  /**
   * Publishes events again that were published but not carried out for two minutes. So a broker
   * that lost its messages, or a consumer that was killed, only delays them.
   */
  @Produces
  MaintenanceTask reconcile(OutboxService events) {
    return MaintenanceTask.at(
            "9/10",
            "reconcile outbox events",
            () -> BoundedSweep.run(events::reconcile, RECONCILED_BATCHES))
        .urgent();
  }

  @Produces
  MaintenanceTask prune(OutboxService events) {
    return MaintenanceTask.deleting("3/10", "delete finished outbox events", events::prune);
  }

  @Produces
  MaintenanceTask count(OutboxGauge gauge) {
    return MaintenanceTask.at("8/10", "count outbox events", gauge::refresh).alsoInAPause();
  }
}
