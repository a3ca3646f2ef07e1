package io.restante.topic.administration;

import io.restante.platform.database.BoundedSweep;
import io.restante.platform.job.RunBudget;
import io.restante.platform.list.ListChunks;
import io.restante.topic.administration.RemovedEventsTransaction.Progress;
import io.restante.topic.administration.RemovedEventsTransaction.RemovedRange;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.List;

/**
 * The task that deletes the rows of removed events and of deleted topics. Many topics share their
 * first transaction. Those with more rows then take turns, with a full batch each. The counters of
 * a topic store how far it came. If two nodes delete the same rows, the second one finds nothing.
 */
@ApplicationScoped
class RemovedEventCleaner {
  private static final int TOPIC_PAGE_SIZE = 1_000;
  private static final int TOPICS_PER_TRANSACTION = 32;
  private static final int SHARED_LIMIT = 16;

  @Inject private RemovedEventsTransaction transaction;

  void delete(RunBudget budget) {
    for (long topic : transaction.withUnusedLatest(TOPIC_PAGE_SIZE)) {
      budget.repeat(limit -> transaction.deleteLatest(topic, limit));
    }
    long after = 0;
    List<RemovedRange> topics;
    do {
      topics = transaction.find(after, TOPIC_PAGE_SIZE);
      delete(topics, budget);
      after = topics.isEmpty() ? after : topics.get(topics.size() - 1).topicId();
    } while (topics.size() == TOPIC_PAGE_SIZE);
  }

  private void delete(List<RemovedRange> topics, RunBudget budget) {
    List<Progress> all = new ArrayList<>();
    ListChunks.of(topics, TOPICS_PER_TRANSACTION)
        .forEach(some -> all.addAll(transaction.delete(some, SHARED_LIMIT)));
    do {
      all.replaceAll(
          topic ->
              topic.hasMore()
                  ? transaction.delete(List.of(topic.rest()), BoundedSweep.BATCH_SIZE).get(0)
                  : topic);
    } while (all.stream().anyMatch(Progress::hasMore) && budget.allowsMore());
    all.stream().filter(topic -> !topic.isSaved()).forEach(topic -> transaction.save(topic.rest()));
  }
}
