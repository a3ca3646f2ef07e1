package io.restante.topic.administration;

import io.restante.platform.database.BoundedSweep;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;

/**
 * The task that deletes the rows of removed events and of deleted topics, 500 in each transaction.
 * These transactions lock no topic. At the end of a run, the counters of the topic store how far it
 * came. If two nodes delete the same rows, the second one finds nothing.
 */
@ApplicationScoped
class RemovedEventCleaner {
  private static final int TOPIC_PAGE_SIZE = 1_000;
  private static final int MAX_BATCHES = 100;

  @Inject private RemovedEventsTransaction transaction;

  void delete() {
    for (long topic : transaction.withUnusedLatest(TOPIC_PAGE_SIZE)) {
      BoundedSweep.run(limit -> transaction.deleteLatest(topic, limit), MAX_BATCHES);
    }
    long after = 0;
    List<RemovedEventsTransaction.RemovedRange> topics;
    do {
      topics = transaction.find(after, TOPIC_PAGE_SIZE);
      for (RemovedEventsTransaction.RemovedRange topic : topics) {
        delete(topic);
        after = topic.topicId();
      }
    } while (topics.size() == TOPIC_PAGE_SIZE);
  }

  private void delete(RemovedEventsTransaction.RemovedRange topic) {
    long bodies = delete("topic_body", topic.topicId(), topic.bodiesFrom(), topic.end());
    long forgotten = Math.min(bodies, transaction.forgottenEnd(topic));
    long events = delete("topic_event", topic.topicId(), topic.eventsFrom(), forgotten);
    transaction.save(topic, bodies, events);
  }

  /** Deletes rows before {@code end}. Returns the first position that it has not handled. */
  private long delete(String table, long topicId, long from, long end) {
    long next = from;
    for (int batch = 0; batch < MAX_BATCHES && next < end; batch++) {
      List<Long> deleted = transaction.delete(table, topicId, next, end, BoundedSweep.BATCH_SIZE);
      next = deleted.size() < BoundedSweep.BATCH_SIZE ? end : deleted.get(deleted.size() - 1) + 1;
      BoundedSweep.pause();
    }
    return next;
  }
}
