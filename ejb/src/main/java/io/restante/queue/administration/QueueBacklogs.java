package io.restante.queue.administration;

import io.restante.queue.MessageState;
import io.restante.queue.QueueOrdering;
import io.restante.queue.QueueState;
import io.restante.queue.message.QueueCounterRow;
import io.restante.queue.message.QueueMessage;
import io.restante.queue.message.QueueScanOffsets;
import io.restante.queue.store.MessageFilter;
import io.restante.queue.store.MessageListStore;
import io.restante.queue.store.MessageStore;
import io.restante.queue.store.QueueStore;
import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.inject.Inject;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;

/**
 * Recounts the backlog of a queue (its ready and scheduled messages), and computes its age.
 * Commands keep the numbers up to date. After an upgrade or a restore, a task counts them once.
 */
@Stateless
public class QueueBacklogs {
  private static final int MAX_QUEUES_PER_RUN = 100;

  @Inject private BacklogStore backlogs;
  @Inject private QueueStore queues;
  @Inject private MessageStore messages;
  @Inject private MessageListStore lists;
  @Inject private Clock clock;

  /** Returns queues to count. */
  @TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
  public List<Long> uncounted() {
    return backlogs.uncounted(MAX_QUEUES_PER_RUN);
  }

  /** Locks a queue, and counts it unless another node has. After a crash, the next run does it. */
  @TransactionAttribute(TransactionAttributeType.REQUIRES_NEW)
  public void count(long queueId) {
    if (queues.lockToChange(queueId).isPresent()
        && queues.locked(queueId).backlog().readyMessages() == null) {
      backlogs.count(queueId);
    }
  }

  /**
   * Returns for how long the oldest ready message has been ready, or null if there is none. Looks
   * at the first message of each order in which messages are leased, and takes no lock.
   */
  @TransactionAttribute(TransactionAttributeType.SUPPORTS)
  public Long oldestSeconds(long queueId, QueueState state) {
    if (Objects.equals(state.backlog().readyMessages(), 0L)) {
      return null;
    }
    QueueCounterRow counters = queues.counters(queueId);
    QueueScanOffsets starts = counters.starts();
    List<QueueMessage> first = new ArrayList<>();
    if (starts.firstReady() != null) {
      messages
          .ready(queueId, starts.firstReady(), 1, -1)
          .forEach(next -> first.add(next.message()));
    }
    if (state.policy().ordering() == QueueOrdering.COMPETING && counters.turns().subqueues() == 0) {
      messages
          .unread(counters, starts.nextUnread(), 1, -1)
          .forEach(next -> first.add(next.message()));
    } else {
      // A message that waits for its ordering key has no place yet. Subqueues have too many orders.
      first.addAll(lists.search(queueId, MessageFilter.of(MessageState.READY), 0, 1).messages());
    }
    return first.stream()
        .map(message -> message.status().time())
        .min(Comparator.naturalOrder())
        .map(since -> Math.max(0, Duration.between(since, clock.instant()).toSeconds()))
        .orElse(null);
  }
}
