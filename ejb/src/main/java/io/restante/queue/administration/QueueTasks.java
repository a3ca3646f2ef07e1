package io.restante.queue.administration;

import io.restante.engine.idempotency.StoredReceiveStore;
import io.restante.engine.notification.ArrivalCounterColumn;
import io.restante.engine.resource.ResourceKind;
import io.restante.engine.resource.TemporaryResource;
import io.restante.platform.job.MaintenanceTask;
import io.restante.queue.redrive.RedriveRunner;
import io.restante.queue.redrive.RedriveStore;
import io.restante.queue.service.QueueConfig;
import io.restante.queue.store.QueueStore;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;
import java.time.Duration;

/** Registers the maintenance tasks of queues, and the counter that signals new messages. */
@ApplicationScoped
class QueueTasks {
  @Produces
  ArrivalCounterColumn arrivals() {
    return new ArrivalCounterColumn(ResourceKind.QUEUE, "queue_counter", "queue_id", "arrivals");
  }

  @Produces
  MaintenanceTask applyDueTransitions(QueueTimer timer) {
    return MaintenanceTask.inBatches(
            "*", "apply due transitions of messages", timer::applyDueTransitions)
        .withDueRows(QueueStore.FIRST_TIMERS, Duration.ZERO);
  }

  @Produces
  MaintenanceTask redrive(RedriveRunner runner) {
    return MaintenanceTask.at("*", "redrive dead letters", runner::run);
  }

  @Produces
  MaintenanceTask countBacklogs(QueueBacklogs backlogs) {
    return MaintenanceTask.at(
            "7/10",
            "count the backlogs of queues",
            () -> backlogs.uncounted().forEach(backlogs::count))
        .alsoInAPause();
  }

  @Produces
  MaintenanceTask pruneReceives(QueuePruning pruning, StoredReceiveStore.OfQueues receives) {
    return MaintenanceTask.deleting("4/10", "delete old receipts", pruning::pruneReceives)
        .withDueRows(receives.byAge(), StoredReceiveStore.MAX_AGE);
  }

  @Produces
  MaintenanceTask deleteAbandonedQueues(TemporaryQueues queues) {
    return TemporaryResource.task("delete abandoned temporary queues", queues::deleteAbandoned);
  }

  @Produces
  MaintenanceTask pruneRedrives(QueuePruning pruning, QueueConfig config) {
    return MaintenanceTask.deleting("4/10", "delete finished redrives", pruning::pruneRedrives)
        .withDueRows(RedriveStore.FINISHED, config.finishedMaxAge());
  }
}
