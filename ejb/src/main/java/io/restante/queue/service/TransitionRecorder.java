package io.restante.queue.service;

import io.restante.engine.body.EncryptedBody;
import io.restante.engine.command.UnitOfWorkSavepoint;
import io.restante.engine.failure.FailureChanges;
import io.restante.engine.outbox.OutboxIntent;
import io.restante.platform.time.ClockReading;
import io.restante.queue.MessageState;
import io.restante.queue.QueuePolicy;
import io.restante.queue.message.MessageTerms;
import io.restante.queue.message.QueueCounterRow;
import io.restante.queue.message.QueueMessage;
import io.restante.queue.replace.LastValueIndex;
import io.restante.queue.store.MessageChangeSet;
import io.restante.queue.store.MessageIndex;
import io.restante.queue.store.MessageRetention;
import io.restante.queue.store.QueueEntry;
import io.restante.queue.store.QueueStore;
import io.restante.queue.subqueue.SubqueueScheduler;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Records the new and changed messages of a locked queue, and keeps all derived state consistent
 * with them: the counters, the rows by which messages are found, the replace keys, and the node's
 * {@link QueueCache}.
 *
 * <p>Every change of a message goes through {@link #add} or {@link #change}. So this class knows
 * whether the transaction must write the queue, and whether it must notify consumers.
 */
final class TransitionRecorder {
  private final QueueEntry entry;
  private final QueueCounterRow counters;
  private final QueuePolicy policy;
  private final QueueStores stores;
  private final MessageChangeSet changes;
  private final FailureChanges failures;
  private final LastValueIndex replacements;
  private final MessageIndex index;
  private final SubqueueScheduler subqueues;
  private final MessageRetention retention;
  private final QueueCache memory;
  private final Instant now;
  private final ClockReading time;
  private final List<OutboxIntent> intents = new ArrayList<>();
  private final long inFlightBefore;
  private final long freeBytesBefore;
  private final boolean wasAtLimit;
  private boolean modified;
  private boolean hasNewMessages;
  private boolean isDueEarlier;
  private boolean receiving;

  TransitionRecorder(
      QueueEntry entry,
      QueueStore.Locked locked,
      Optional<QueueCache> remembered,
      QueueTransactionContext shared) {
    this.entry = entry;
    this.counters = locked.counters();
    this.policy = locked.queue().policy();
    this.stores = shared.stores();
    this.changes = shared.changes();
    this.failures = shared.failures();
    this.replacements = shared.replacements();
    this.now = shared.now();
    this.time = shared.time();
    this.memory = remembered.orElseGet(() -> new QueueCache(!counters.hasUnread()));
    this.subqueues =
        new SubqueueScheduler(counters, policy, stores.subqueues(), memory.subqueues());
    this.index = new MessageIndex(counters, policy, changes, subqueues, memory.timers());
    this.retention =
        new MessageRetention(
            counters, index, changes, stores.config().finishedMaxAge(), time.deletionTime());
    this.inFlightBefore = counters.inFlightMessages();
    this.freeBytesBefore = counters.freeBytesInFlight(policy);
    this.wasAtLimit = !counters.hasRoomInFlight(policy.payloadLimitBytes(), policy);
  }

  /** Records a new message, which takes the place of the waiting messages that it replaces. */
  QueueMessage add(MessageTerms terms, EncryptedBody body, Instant sentAt) {
    List<QueueMessage> replaced = replacedBy(terms);
    replaced.forEach(this::replace);
    Instant ttlStart = time.agrees() ? sentAt : time.laterTime();
    QueueMessage message =
        QueueMessage.takeIn(
            terms.ranked(counters.nextSequence() + 1).stored(policy, replaced, sentAt, ttlStart),
            policy,
            counters,
            sentAt);

    changes.add(message, body);
    counters.count(null, message.state());
    noteDueTime(null, message);
    hasNewMessages |= index.add(message);
    if (index.isUnread(message)) {
      memory.add(message, body);
    } else if (!message.subqueue().isPlain() && message.state() == MessageState.READY) {
      memory.addOther(message, body);
    }
    modified = true;
    return message;
  }

  /** Records that a message that was just added is the redrive of one in another queue. */
  void addedByRedrive(QueueMessage added, QueueMessage original) {
    changes.change(added.redrivenFrom(original));
    memory.forgetUnread();
  }

  /** Records a changed message. A new dead letter also gets a reference in the broker. */
  QueueMessage change(QueueMessage before, QueueMessage changed) {
    if (before.version().equals(changed.version())) {
      return changed;
    }
    // The id of a finished message deduplicates for a time, which neither clock may cut.
    QueueMessage after = time.agrees() ? changed : changed.finishedNotBefore(time.laterTime());
    changes.change(after);
    counters.count(before.state(), after.state());
    if (before.state().isParked() && !after.state().isParked()) {
      failures.delete(entry.id(), after.sequence());
    }
    memory.change(after);
    if ((before.state() == MessageState.READY && before.subqueue().isPlain() && !receiving)
        || index.isUnread(after)) {
      memory.forgetUnread();
    }
    noteDueTime(before.state(), after);
    hasNewMessages |= index.change(before, after);
    modified = true;
    if (after.state() == MessageState.DEAD_LETTERED) {
      intents.add(DeadMessageReference.reference(entry, after).intent(now));
    } else if (after.state().isTerminal()) {
      retention.finished(after);
    }
    return before.isReplaceable() == after.isReplaceable() ? after : followKey(after);
  }

  /**
   * Notes a delay or a shortened lease that ends before the first timer, which waiting consumers
   * know. A new lease needs no notification: the arrival of its message has made them receive
   * again.
   */
  private void noteDueTime(MessageState before, QueueMessage after) {
    if (after.state() == MessageState.SCHEDULED
        || (after.state() == MessageState.LEASED && before == MessageState.LEASED)) {
      Instant first = counters.starts().firstTimer();
      isDueEarlier |= after.dueAt() != null && (first == null || after.dueAt().isBefore(first));
    }
  }

  /** Returns the waiting messages that a new one would replace. An expired one replaces none. */
  List<QueueMessage> replacedBy(MessageTerms terms) {
    return terms.replacement() == null || terms.isExpired(now)
        ? List.of()
        : replacements.replacedBy(entry.id(), terms);
  }

  /**
   * Follows a message with a replace key that begins or ceases to wait. Returns it as it is then.
   */
  QueueMessage followKey(QueueMessage message) {
    if (message.isWaiting()) {
      replacements.add(message);
      replacements.outdatedAfter(message).forEach(this::replace);
    } else {
      replacements.remove(message);
    }
    return changes.track(message);
  }

  private void replace(QueueMessage older) {
    change(older, older.replaced(counters, now));
  }

  /**
   * Brings the turns up to date, and makes the first message of each changed ordering key
   * available.
   */
  void updateHeads() {
    hasNewMessages |= subqueues.apply();
    hasNewMessages |= index.updateHeads(stores.places());
    hasNewMessages |= subqueues.apply();
  }

  /** Returns true if the limit of its fairness key allows the lease of a message. */
  boolean hasRoomForKeyOf(QueueMessage message) {
    hasNewMessages |= subqueues.apply();
    return subqueues.hasRoomFor(message.subqueue());
  }

  /**
   * Moves the start of receives behind all messages. Otherwise, in a queue that only has consumers
   * with selectors, the first receive without one would read each finished message.
   */
  void passUnreadIfNoneWaits() {
    if (modified && counters.waitingMessages() == 0) {
      counters.readAll();
    }
  }

  /** Records that a receive has begun to lease messages in their order. */
  void setReceiving() {
    receiving = true;
  }

  /** Returns true if a receive has begun to lease messages. */
  boolean isReceiving() {
    return receiving;
  }

  /** Makes the transaction write the queue, even if no message changes. */
  void setModified() {
    modified = true;
  }

  /** Returns true if the queue or its messages were changed. */
  boolean isModified() {
    return modified;
  }

  /**
   * Returns true if the queue can lease messages that it could not lease before the transaction, or
   * can lease them sooner.
   */
  boolean canLeaseMore() {
    boolean hasMoreRoom =
        counters.inFlightMessages() < inFlightBefore
            || (counters.freeInFlight(policy) > 0
                && counters.freeBytesInFlight(policy) > freeBytesBefore);
    return hasNewMessages || isDueEarlier || (wasAtLimit && hasMoreRoom);
  }

  /** Returns true if the queue has timers, and it is known that none of them is needed. */
  boolean hasOnlyVoidTimers() {
    return counters.isEmpty()
        && counters.starts().firstTimer() != null
        && memory.timers().areComplete();
  }

  void addToSavepoint(UnitOfWorkSavepoint savepoint) {
    counters.addToSavepoint(savepoint);
    index.addToSavepoint(savepoint);
    subqueues.addToSavepoint(savepoint);
    savepoint.keep(intents);
    boolean wasModified = modified;
    boolean hadNewMessages = hasNewMessages;
    savepoint.onRollback(
        () -> {
          modified = wasModified;
          hasNewMessages = hadNewMessages;
          memory.forget();
        });
  }

  /** Writes the subqueues and completes the counters, after the last change. */
  void complete() {
    subqueues.write();
    if (canLeaseMore()) {
      counters.addArrival();
    }
    counters.newStamp();
  }

  List<OutboxIntent> intents() {
    return intents;
  }

  QueuePolicy policy() {
    return policy;
  }

  QueueCounterRow counters() {
    return counters;
  }

  SubqueueScheduler subqueues() {
    return subqueues;
  }

  QueueCache memory() {
    return memory;
  }

  MessageIndex index() {
    return index;
  }

  MessageRetention retention() {
    return retention;
  }
}
