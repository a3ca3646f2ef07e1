package io.restante.topic.service;

import io.restante.error.NotFoundException;
import io.restante.platform.flush.FlushBarrier;
import io.restante.topic.store.TopicCounters;
import io.restante.topic.store.TopicStore;
import jakarta.annotation.Resource;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.util.concurrent.atomic.AtomicReferenceArray;

/**
 * Reads counters of topics that no crash can take back. The same then holds for the events below
 * their next position. Counters that have passed the barrier once need not pass it again.
 */
@ApplicationScoped
class FlushedCounters {
  private static final int SLOTS = 4096;

  /** Topics that share a slot cost each other a flush. */
  private final AtomicReferenceArray<TopicCounters> flushed = new AtomicReferenceArray<>(SLOTS);

  private TopicStore topics;
  private FlushBarrier barrier;

  @Resource(lookup = "java:comp/TransactionSynchronizationRegistry")
  private TransactionSynchronizationRegistry transaction;

  /** For the container. */
  FlushedCounters() {}

  @Inject
  FlushedCounters(TopicStore topics, FlushBarrier barrier) {
    this.topics = topics;
    this.barrier = barrier;
  }

  /**
   * @throws NotFoundException if the topic was deleted
   */
  TopicCounters read(long topicId) {
    Runnable flush = barrier.begin();
    TopicCounters counters = topics.counters(topicId).orElseThrow(NotFoundException::new);
    int slot = Math.floorMod(topicId, SLOTS);
    if (!counters.equals(flushed.get(slot))) {
      flush.run();
      // A transaction also sees its own publishes, which are not even committed.
      if (transaction.getTransactionKey() == null) {
        flushed.set(slot, counters);
      }
    }
    return counters;
  }
}
