package io.restante.queue.service;

import io.restante.queue.MessageState;
import io.restante.queue.QueuePolicy;
import io.restante.queue.message.LeaseRateLimiter;
import io.restante.queue.message.QueueCounterRow;
import io.restante.queue.message.QueueMessage;
import io.restante.queue.message.QueueScanOffsets;
import io.restante.queue.replace.LastValueIndex;
import io.restante.queue.store.LeasedMessageLocks;
import io.restante.queue.store.MessageChangeSet;
import io.restante.queue.store.MessageTimer;
import io.restante.queue.store.TimerStore;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.stream.Stream;

/**
 * Applies the timers of a locked queue: expires leases and messages, makes scheduled messages
 * ready, and deletes finished messages at their maximum age. While the clocks of the node and the
 * database differ, only leases and delays end.
 */
public final class DueTransitions {
  /**
   * The most due timers that a send, a receive or a change of the queue handles at once. The
   * batches of the timer task are larger.
   */
  public static final int SWEEP_LIMIT = 256;

  /** How long consumers wait before they look again at a due message that is busy. */
  private static final Duration BUSY_RETRY_DELAY = Duration.ofMillis(250);

  /** The same while the clocks differ, because nothing announces the end of a withholding. */
  private static final Duration WRONG_CLOCK_RETRY_DELAY = Duration.ofSeconds(1);

  private final TransitionRecorder recorder;
  private final LeaseRateLimiter rate;
  private final QueueCounterRow counters;
  private final QueuePolicy policy;
  private final QueueStores stores;
  private final MessageChangeSet changes;
  private final LeasedMessageLocks leased;
  private final LastValueIndex replacements;
  private final Instant now;
  private final Instant expiryTime;
  private final boolean mayExpire;
  private final Executor afterCommit;
  private boolean hasBusyDue;
  private MessageTimer bookmark;

  DueTransitions(
      TransitionRecorder recorder, LeaseRateLimiter rate, QueueTransactionContext shared) {
    this.recorder = recorder;
    this.rate = rate;
    this.counters = recorder.counters();
    this.policy = recorder.policy();
    this.stores = shared.stores();
    this.changes = shared.changes();
    this.leased = shared.leased();
    this.replacements = shared.replacements();
    this.now = shared.now();
    this.expiryTime = shared.time().expiryTime();
    this.mayExpire = shared.time().agrees();
    this.afterCommit = shared.afterCommit();
  }

  /**
   * Applies due transitions. A lease stays due while an application's transaction has locked its
   * message.
   *
   * @param limit the greatest number of timers. There can be up to twice as many messages
   * @return how many timers or messages there were. If it is less than the limit, no more are due
   */
  public int sweep(int limit) {
    QueueScanOffsets starts = counters.starts();
    if (!starts.isDue(now)) {
      return 0;
    }
    changes.write();
    if (!mayExpire) {
      return endLeasesAndDelays(limit);
    }
    stores.bookmarks().clear();
    TimerStore.DueMessages due =
        stores.timers().take(counters.queueId(), starts.firstTimer(), now, limit);
    apply(due);
    // A caller that continued would meet the busy messages again and again.
    return due.complete() || hasBusyDue ? Math.min(due.messages().size(), limit - 1) : limit;
  }

  /** Applies the transitions of the timers that this transaction has taken. */
  void apply(TimerStore.DueMessages due) {
    recorder.setModified();
    counters.starts().beginTimersAt(due.next());
    prepare(due.messages());
    for (QueueMessage read : due.messages()) {
      QueueMessage message = changes.track(read);
      if (message.state().isTerminal()) {
        recorder.retention().timerFired(message);
      } else if (hasExpiredLease(message) && leased.isBusy(message.key())) {
        recorder.index().keepDue(message);
        hasBusyDue = true;
      } else {
        applyDueTransition(message);
      }
    }
  }

  /** Does what {@link #sweep} does, but leaves all timers for the time when the clocks agree. */
  private int endLeasesAndDelays(int limit) {
    MessageTimer after =
        bookmark == null ? stores.bookmarks().of(counters.queueId(), now) : bookmark;
    TimerStore.PeekedMessages due = stores.timers().peek(after, now, limit);
    prepare(due.messages());
    for (QueueMessage read : due.messages()) {
      QueueMessage message = changes.track(read);
      if (hasExpiredLease(message) && leased.isBusy(message.key())) {
        hasBusyDue = true;
      } else {
        applyDueTransition(message);
      }
    }
    if (!hasBusyDue) {
      bookmark = due.last();
      afterCommit.execute(() -> stores.bookmarks().set(due.last()));
    }
    return due.complete() || hasBusyDue ? Math.min(due.messages().size(), limit - 1) : limit;
  }

  /** Locks the messages that an application could mark, and reads the replace keys. */
  private void prepare(List<QueueMessage> due) {
    if (counters.hasGate()) {
      leased.lock(
          due.stream().filter(this::hasExpiredLease).map(QueueMessage::key).toList(), false);
    }
    replacements.readForDue(due);
  }

  /** Returns false while the clocks differ. An expired message is then only withheld. */
  boolean mayExpire() {
    return mayExpire;
  }

  private boolean hasExpiredLease(QueueMessage message) {
    return message.state() == MessageState.LEASED && message.isDue(now);
  }

  /** Applies the transition of a message, if one is due. */
  void applyDueTransition(QueueMessage message) {
    QueueMessage after =
        mayExpire
            ? message.applyDueTransition(policy, counters, stores.random(), now)
            : message.endLeaseOrDelay(policy, counters, stores.random(), now);
    boolean becomesValue = message.isDeferredValue() && after.state() == MessageState.READY;
    recorder.change(message, becomesValue ? replacements.activated(after, message.dueAt()) : after);
  }

  /** Deletes messages that were finished long ago. Returns how many rows it has read. */
  public int prune(int limit) {
    if (!recorder.retention().isDue()) {
      return 0;
    }
    recorder.setModified();
    return recorder.retention().prune(stores.lists(), limit);
  }

  /** Returns when the next transition may be due, or the rate allows a lease again. */
  Optional<Instant> nextDue() {
    QueueScanOffsets starts = counters.starts();
    Duration delay = mayExpire ? Duration.ZERO : WRONG_CLOCK_RETRY_DELAY;
    Instant soonest = now.plus(hasBusyDue ? BUSY_RETRY_DELAY : delay);
    return Stream.concat(
            Stream.ofNullable(starts.isDue(expiryTime) ? soonest : starts.firstTimer()),
            rate.blockedUntil(now).stream())
        .min(Comparator.naturalOrder());
  }
}
