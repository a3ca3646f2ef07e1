package io.restante.topic.administration;

import io.restante.engine.notification.ArrivalCounterColumn;
import io.restante.engine.resource.ResourceKind;
import io.restante.engine.resource.TemporaryResource;
import io.restante.platform.job.MaintenanceTask;
import io.restante.platform.job.RunBudget;
import io.restante.platform.list.ListChunks;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;
import java.util.ArrayList;
import java.util.List;

/** Registers the maintenance tasks of topics, and the counter that signals new events. */
@ApplicationScoped
class TopicTasks {
  private static final int TOPIC_PAGE_SIZE = 1_000;
  private static final int TOPICS_PER_TRANSACTION = 32;

  @Produces
  ArrivalCounterColumn arrivals() {
    return new ArrivalCounterColumn(
        ResourceKind.TOPIC, "topic_counter", "topic_id", "next_position");
  }

  @Produces
  MaintenanceTask retain(TopicRetention retention) {
    return MaintenanceTask.inBatches(
        "2/10", "remove old events", budget -> removeOldEvents(retention, budget));
  }

  private static void removeOldEvents(TopicRetention retention, RunBudget budget) {
    long after = 0;
    List<Long> topics;
    do {
      topics = retention.topicsWithOldEvents(after, TOPIC_PAGE_SIZE);
      List<Long> left = new ArrayList<>();
      ListChunks.of(topics, TOPICS_PER_TRANSACTION)
          .forEach(ids -> left.addAll(retention.removeOldTogether(ids)));
      do {
        left.removeIf(topic -> !retention.removeOld(topic));
      } while (!left.isEmpty() && budget.allowsMore());
      after = topics.isEmpty() ? after : topics.get(topics.size() - 1);
    } while (topics.size() == TOPIC_PAGE_SIZE);
  }

  @Produces
  MaintenanceTask delete(RemovedEventCleaner events) {
    return MaintenanceTask.inBatches("6/10", "delete rows of removed events", events::delete);
  }

  @Produces
  MaintenanceTask warn(GroupRetentionWarnings warnings) {
    return MaintenanceTask.at("8/10", "warn of groups that may lose events", warnings::refresh)
        .alsoInAPause();
  }

  @Produces
  MaintenanceTask deleteAbandonedTopics(TemporaryTopics topics) {
    return TemporaryResource.task("delete abandoned temporary topics", topics::deleteAbandoned);
  }
}
