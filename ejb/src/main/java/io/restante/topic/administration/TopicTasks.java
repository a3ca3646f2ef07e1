package io.restante.topic.administration;

import io.restante.engine.notification.ArrivalCounterColumn;
import io.restante.engine.resource.ResourceKind;
import io.restante.engine.resource.TemporaryResource;
import io.restante.platform.database.BoundedSweep;
import io.restante.platform.job.MaintenanceTask;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;
import java.util.List;

/** Registers the maintenance tasks of topics, and the counter that signals new events. */
@ApplicationScoped
class TopicTasks {
  private static final int TOPIC_PAGE_SIZE = 1_000;
  private static final int MAX_BATCHES = 100;

  @Produces
  ArrivalCounterColumn arrivals() {
    return new ArrivalCounterColumn(
        ResourceKind.TOPIC, "topic_counter", "topic_id", "next_position");
  }

  @Produces
  MaintenanceTask retain(TopicRetention retention) {
    return MaintenanceTask.at("2/10", "remove old events", () -> removeOldEvents(retention));
  }

  private static void removeOldEvents(TopicRetention retention) {
    long after = 0;
    List<Long> topics;
    do {
      topics = retention.topicsWithOldEvents(after, TOPIC_PAGE_SIZE);
      for (long topic : topics) {
        for (int batch = 0; batch < MAX_BATCHES && retention.removeOld(topic); batch++) {
          BoundedSweep.pause();
        }
        after = topic;
      }
    } while (topics.size() == TOPIC_PAGE_SIZE);
  }

  @Produces
  MaintenanceTask delete(RemovedEventCleaner events) {
    return MaintenanceTask.at("6/10", "delete rows of removed events", events::delete);
  }

  @Produces
  MaintenanceTask warn(PinExpiryWarnings warnings) {
    return MaintenanceTask.at("8/10", "warn of groups that may lose events", warnings::refresh)
        .alsoInAPause();
  }

  @Produces
  MaintenanceTask deleteAbandonedTopics(TemporaryTopics topics) {
    return TemporaryResource.task("delete abandoned temporary topics", topics::deleteAbandoned);
  }
}
