package io.restante.queue.store;

import io.restante.engine.command.UnitOfWorkSavepoint;
import io.restante.queue.MessageState;
import io.restante.queue.QueueOrdering;
import io.restante.queue.QueuePolicy;
import io.restante.queue.message.QueueCounterRow;
import io.restante.queue.message.QueueMessage;
import io.restante.queue.message.QueueScanOffsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/**
 * Maintains the index rows by which the messages of a locked queue are found: places in the
 * delivery order, ordering keys and timers. They follow from the state of each message. Most ready
 * messages need no place, because they are leased in the order in which they arrived.
 *
 * <p>In a queue with strict order, a message without a key may have a place too, because release 7
 * and the upgrade from it have stored one.
 */
public final class MessageIndex {
  private final long queueId;
  private final QueueScanOffsets starts;
  private final QueuePolicy policy;
  private final MessageChangeSet changes;
  private final SubqueueListener others;
  private final MessageTimerCache timers;
  private final boolean strict;
  private final long nextUnread;
  private final boolean unreadMayHavePlaces;
  private final Set<String> changedKeys = new HashSet<>();

  /** The index of the messages that are not plain. It has their places while they are ready. */
  public interface SubqueueListener {
    /** Notes that a message can be leased from now on. */
    void add(QueueMessage message);

    /**
     * Notes a transition.
     *
     * @param strict whether the message has a place only while it is the first of its ordering key
     */
    void change(QueueMessage before, QueueMessage after, boolean strict);

    /** Returns those of some ready messages that have no place. */
    List<QueueMessage> withoutPlace(List<QueueMessage> ready);
  }

  public MessageIndex(
      QueueCounterRow counters,
      QueuePolicy policy,
      MessageChangeSet changes,
      SubqueueListener others,
      MessageTimerCache timers) {
    this.timers = timers;
    this.others = others;
    this.queueId = counters.queueId();
    this.starts = counters.starts();
    this.policy = policy;
    this.changes = changes;
    this.strict = !isInArrivalOrder(policy);
    this.nextUnread = starts.nextUnread();
    this.unreadMayHavePlaces = strict && starts.firstReady() != null;
    if (starts.firstTimer() == null) {
      timers.clear();
    }
  }

  /** Returns true if all new plain messages are leased in the order in which they arrive. */
  public static boolean isInArrivalOrder(QueuePolicy policy) {
    return policy.ordering() != QueueOrdering.STRICT_PER_KEY;
  }

  public void addToSavepoint(UnitOfWorkSavepoint savepoint) {
    savepoint.keep(changedKeys);
  }

  /** Includes a new message. Returns true if it is plain and can be leased now. */
  public boolean add(QueueMessage message) {
    boolean plain = message.subqueue().isPlain();
    boolean ready = message.state() == MessageState.READY && !isOrdered(message);
    if (ready && plain) {
      addReady(message);
    } else if (ready) {
      others.add(message);
    }
    updateKey(null, message);
    updateTimer(null, message);
    return ready && plain;
  }

  /** Updates the rows for a change. Returns true if a plain message can be leased since then. */
  public boolean change(QueueMessage before, QueueMessage after) {
    boolean plain = after.subqueue().isPlain();
    if (!plain) {
      others.change(before, after, isOrdered(after));
    }
    if (before.state() == MessageState.DEAD_LETTERED
        || (plain && before.state() == MessageState.READY && mayHavePlace(before))) {
      changes.delete(MessagePlace.of(before));
    }
    boolean ready = plain && after.state() == MessageState.READY && !isOrdered(after);
    if (ready) {
      addReady(after);
    } else if (after.state() == MessageState.DEAD_LETTERED) {
      changes.insert(MessagePlace.of(after));
    }
    updateKey(before, after);
    updateTimer(before, after);
    return ready;
  }

  /**
   * Gives a place to the first message of each ordering key that has changed, if it is ready.
   * Returns true if there was a plain one.
   */
  public boolean updateHeads(MessagePlaceStore store) {
    if (changedKeys.isEmpty()) {
      return false;
    }
    changes.write();
    boolean found = false;
    List<QueueMessage> notPlain = new ArrayList<>();
    for (QueueMessage head : store.readyHeads(queueId, changedKeys)) {
      if (head.subqueue().isPlain()) {
        addReady(head);
        found = true;
      } else {
        notPlain.add(head);
      }
    }
    notPlain.sort(Comparator.comparingLong(QueueMessage::place));
    others.withoutPlace(notPlain).forEach(others::add);
    changedKeys.clear();
    return found;
  }

  /** Returns true if a message is leased in the order of arrival, unless it has a place. */
  public boolean isUnread(QueueMessage message) {
    return !isOrdered(message)
        && message.subqueue().isPlain()
        && message.state() == MessageState.READY
        && message.place() == message.sequence()
        && message.sequence() >= nextUnread;
  }

  /** Returns false if a ready message is known to have no place. */
  public boolean mayHavePlace(QueueMessage message) {
    return !isUnread(message) || unreadMayHavePlaces;
  }

  /** Returns true if only the table of places can tell which messages have none. */
  public boolean unreadMayHavePlaces() {
    return unreadMayHavePlaces;
  }

  /** Returns true if a message can be leased only while it is the first of its ordering key. */
  private boolean isOrdered(QueueMessage message) {
    return strict && message.orderingKey() != null;
  }

  /** Lets receives find a plain message. */
  private void addReady(QueueMessage message) {
    // A selector may have leased the message before the other receives have come to it.
    if (isUnread(message)) {
      starts.includeUnread(message.sequence());
    } else {
      changes.insert(MessagePlace.of(message));
      starts.includeReady(message.place());
    }
  }

  private void updateKey(QueueMessage before, QueueMessage after) {
    OrderingKeyPlace old =
        before != null && before.blocksKey(policy) ? OrderingKeyPlace.of(before) : null;
    OrderingKeyPlace next = after.blocksKey(policy) ? OrderingKeyPlace.of(after) : null;
    if (!Objects.equals(old, next)) {
      if (old != null) {
        changes.delete(old);
      }
      if (next != null) {
        changes.insert(next);
      }
    }
    if (isOrdered(after) && after.state() != MessageState.LEASED) {
      changedKeys.add(after.orderingKey());
    }
  }

  private void updateTimer(QueueMessage before, QueueMessage after) {
    Instant due = after.dueAt();
    if (due != null && (before == null || !due.equals(before.dueAt()))) {
      addTimer(after, due);
    }
  }

  /** Lets the due transition of a message stay due, because it cannot be applied now. */
  public void keepDue(QueueMessage message) {
    addTimer(message, message.dueAt());
  }

  /** Deletes the timers of a queue without unfinished messages. They must be known. */
  public void deleteTimers() {
    timers.takeAll().forEach(changes::delete);
    starts.beginTimersAt(null);
  }

  /** Adds the timer that deletes a finished message. An empty queue still needs it. */
  void addRetentionTimer(QueueMessage message, Instant due) {
    changes.insertAlone(timer(message, due));
    timers.forget();
    starts.includeTimer(due);
  }

  private void addTimer(QueueMessage message, Instant due) {
    MessageTimer timer = timer(message, due);
    if (message.isOutsideGroup()) {
      // Only single timers fire in the order of their times, which becomes the order in the group.
      changes.insertAlone(timer);
    } else {
      changes.insert(timer);
    }
    timers.add(timer);
    starts.includeTimer(due);
  }

  private MessageTimer timer(QueueMessage message, Instant due) {
    return new MessageTimer(queueId, due, message.sequence(), message.sequence());
  }
}
