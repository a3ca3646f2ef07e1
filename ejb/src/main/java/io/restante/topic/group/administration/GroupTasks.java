package io.restante.topic.group.administration;

import io.restante.engine.idempotency.StoredReceiveStore;
import io.restante.engine.notification.ArrivalCounterColumn;
import io.restante.engine.resource.ResourceKind;
import io.restante.engine.resource.TemporaryResource;
import io.restante.platform.job.MaintenanceTask;
import io.restante.topic.group.GroupReader;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;

/** Registers the maintenance tasks of groups, and the counter that signals redeliveries. */
@ApplicationScoped
class GroupTasks {

  @Produces
  ArrivalCounterColumn arrivals() {
    return new ArrivalCounterColumn(ResourceKind.GROUP, "topic_progress", "group_id", "arrivals");
  }

  @Produces
  MaintenanceTask expire(GroupMaintenance groups) {
    return MaintenanceTask.inBatches(
            "8/10", "park events without attempts left", groups::parkExhausted)
        .urgent();
  }

  @Produces
  MaintenanceTask skip(GroupMaintenance groups) {
    return MaintenanceTask.at(
        "1/10", "move idle groups past excluded events", groups::skipExcluded);
  }

  @Produces
  MaintenanceTask pruneReceives(GroupReader reader, StoredReceiveStore.OfGroups receives) {
    return MaintenanceTask.deleting("4/10", "delete old receipts of groups", reader::pruneReceives)
        .withDueRows(receives.byAge(), StoredReceiveStore.MAX_AGE);
  }

  @Produces
  MaintenanceTask deleteAbandonedGroups(TemporaryGroups groups) {
    return TemporaryResource.task("delete abandoned temporary groups", groups::deleteAbandoned);
  }
}
