package io.restante.engine.outbox;

import io.restante.platform.database.TimeIndex;
import io.restante.platform.job.MaintenanceTask;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;
import java.time.Duration;

/** The periodic tasks that publish, reconcile, prune and count outbox events. */
@ApplicationScoped
class OutboxTasks {

  /**
   * Publishes events that are due. Commits on this node do that at once. The task finds events that
   * other nodes left, and those that are due again.
   */
  @Produces
  MaintenanceTask publish(OutboxDispatch dispatch) {
    MaintenanceTask task = MaintenanceTask.at("*", "publish outbox events", dispatch::publishSoon);
    for (TimeIndex due : OutboxStore.DUE_BY_TYPE.values()) {
      task = task.withDueRows(due, Duration.ZERO);
    }
    return task;
  }

  /**
   * Publishes events again that were published but not carried out for two minutes. So a broker
   * that lost its messages, or a consumer that was killed, only delays them.
   */
  @Produces
  MaintenanceTask reconcile(OutboxService events) {
    return MaintenanceTask.inBatches(
            "9/10", "reconcile outbox events", budget -> budget.repeat(events::reconcile))
        .urgent();
  }

  @Produces
  MaintenanceTask prune(OutboxService events, OutboxConfig config) {
    return MaintenanceTask.deleting("3/10", "delete finished outbox events", events::prune)
        .withDueRows(OutboxStore.DONE, config.doneMaxAge());
  }

  @Produces
  MaintenanceTask count(OutboxGauge gauge) {
    return MaintenanceTask.at("8/10", "count outbox events", gauge::refresh).alsoInAPause();
  }
}
