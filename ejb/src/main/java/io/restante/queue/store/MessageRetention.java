package io.restante.queue.store;

import io.restante.queue.message.QueueCounterRow;
import io.restante.queue.message.QueueMessage;
import io.restante.queue.message.QueueScanOffsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/**
 * Deletes the finished messages of a locked queue when they reach their greatest age.
 *
 * <p>Retention passes the messages in the order in which they were sent, and later than most of
 * them were finished. A message that is then not finished, or not old enough, is deleted by a timer
 * of its own.
 */
public final class MessageRetention {
  private static final Duration MAX_DELAY = Duration.ofHours(1);

  private final long queueId;
  private final QueueScanOffsets starts;
  private final MessageIndex index;
  private final MessageChangeSet changes;
  private final Duration maxAge;
  private final Instant now;

  /**
   * @param maxAge how long finished messages are stored
   */
  public MessageRetention(
      QueueCounterRow counters,
      MessageIndex index,
      MessageChangeSet changes,
      Duration maxAge,
      Instant now) {
    this.queueId = counters.queueId();
    this.starts = counters.starts();
    this.index = index;
    this.changes = changes;
    this.maxAge = maxAge;
    this.now = now;
  }

  /** Returns the time up to which sent messages are looked at. */
  public static Instant sentBy(Instant now, Duration maxAge) {
    Duration delay = maxAge.dividedBy(24);
    return now.minus(maxAge).minus(delay.compareTo(MAX_DELAY) < 0 ? delay : MAX_DELAY);
  }

  /** Returns true if a message was sent so long ago that it may have to be deleted. */
  public boolean isDue() {
    return starts.isRetainedSince(sentBy(now, maxAge));
  }

  /** Includes a message that was finished just now. */
  public void finished(QueueMessage message) {
    if (hasPassed(message)) {
      index.addRetentionTimer(message, end(message));
    }
  }

  /**
   * Handles a timer of a finished message. It may be that of an earlier lease, which needs nothing.
   */
  public void timerFired(QueueMessage message) {
    if (hasPassed(message)) {
      deleteOrKeep(message);
    }
  }

  private boolean hasPassed(QueueMessage message) {
    return message.sequence() < starts.firstRetained();
  }

  /** Deletes a finished message if it is old enough. Otherwise, gives it a new timer. */
  private void deleteOrKeep(QueueMessage message) {
    if (end(message).isAfter(now)) {
      index.addRetentionTimer(message, end(message));
    } else {
      changes.delete(message);
    }
  }

  /** Passes at most {@code limit} messages. Returns how many it has read. */
  public int prune(MessageListStore store, int limit) {
    Instant sentBy = sentBy(now, maxAge);
    List<QueueMessage> read = store.page(queueId, starts.firstRetained() - 1, limit);
    for (QueueMessage stored : read) {
      QueueMessage message = changes.track(stored);
      if (message.enqueuedAt().isAfter(sentBy)) {
        starts.retainFrom(message.sequence(), message.enqueuedAt());
        return 0;
      }
      if (message.state().isTerminal()) {
        deleteOrKeep(message);
      }
    }
    if (!read.isEmpty()) {
      QueueMessage last = read.get(read.size() - 1);
      boolean hasMore = read.size() == limit;
      starts.retainFrom(last.sequence() + 1, hasMore ? last.enqueuedAt() : null);
    } else {
      starts.retainFrom(starts.firstRetained(), null);
    }
    return read.size();
  }

  private Instant end(QueueMessage message) {
    return message.finishedAt().plus(maxAge);
  }
}
