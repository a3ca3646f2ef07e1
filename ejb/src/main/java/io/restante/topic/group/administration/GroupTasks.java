package io.restante.topic.group.administration;

import io.restante.job.MaintenanceTask;
import io.restante.notification.ArrivalNumber;
import io.restante.resource.ResourceKind;
import io.restante.resource.Temporary;
import io.restante.topic.group.GroupReader;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;

@ApplicationScoped
class GroupTasks {

  @Produces
  ArrivalNumber arrivals() {
    return new ArrivalNumber(ResourceKind.GROUP, "topic_progress", "group_id", "arrivals");
  }

  @Produces
  MaintenanceTask expire(GroupMaintenance groups) {
    return MaintenanceTask.at("8/10", "park events without attempts left", groups::parkExhausted)
        .urgent();
  }

  @Produces
  MaintenanceTask skip(GroupMaintenance groups) {
    return MaintenanceTask.at(
        "1/10", "move idle groups past excluded events", groups::skipExcluded);
  }

  @Produces
  MaintenanceTask pruneReceives(GroupReader reader) {
    return MaintenanceTask.deleting("4/10", "delete old receipts of groups", reader::pruneReceives);
  }

  @Produces
  MaintenanceTask deleteAbandonedGroups(TemporaryGroups groups) {
    return Temporary.task("delete abandoned temporary groups", groups::deleteAbandoned);
  }
}
