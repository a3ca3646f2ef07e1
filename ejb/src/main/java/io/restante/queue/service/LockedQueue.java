package io.restante.queue.service;

import io.restante.error.NotFoundException;
import io.restante.error.RestanteException;
import io.restante.platform.time.ClockReading;
import io.restante.queue.QueuePolicy;
import io.restante.queue.message.LeaseRateLimiter;
import io.restante.queue.message.QueueCounterRow;
import io.restante.queue.message.QueueMessage;
import io.restante.queue.store.MessageChangeSet;
import io.restante.queue.store.ProducerMessageId;
import io.restante.queue.store.Queue;
import io.restante.queue.store.QueueEntry;
import io.restante.queue.store.QueueStore;
import java.time.Instant;
import java.util.Optional;

/**
 * A queue that a transaction has locked. Commands find its messages here, and change them through
 * its parts:
 *
 * <ul>
 *   <li>{@link QueueAdmission} stores new messages within the quotas.
 *   <li>{@link QueueLeases} leases messages and settles deliveries.
 *   <li>{@link DueTransitions} applies the timers.
 *   <li>{@link OperatorActions} redrives, parks and cancels messages.
 * </ul>
 *
 * <p>All parts pass their changes to one {@link TransitionRecorder}.
 */
public final class LockedQueue {
  private final QueueEntry entry;
  private final Queue queue;
  private final QueueStores stores;
  private final MessageChangeSet changes;
  private final ClockReading time;
  private final TransitionRecorder recorder;
  private final LeaseRateLimiter rate;
  private final QueueLeases leases;
  private final DueTransitions timers;
  private final OperatorActions actions;
  private final QueueAdmission admission;

  LockedQueue(
      QueueEntry entry,
      QueueStore.Locked locked,
      Optional<QueueCache> remembered,
      QueueTransactionContext shared) {
    this.entry = entry;
    this.queue = locked.queue();
    this.stores = shared.stores();
    this.changes = shared.changes();
    this.time = shared.time();
    this.recorder = new TransitionRecorder(entry, locked, remembered, shared);
    this.rate = new LeaseRateLimiter(recorder.policy(), recorder.counters());
    this.leases = new QueueLeases(recorder, rate, shared);
    this.timers = new DueTransitions(recorder, rate, shared);
    this.actions = new OperatorActions(recorder, shared);
    this.admission = new QueueAdmission(recorder, timers, actions, shared);
  }

  public QueueAdmission admission() {
    return admission;
  }

  public QueueLeases leases() {
    return leases;
  }

  public DueTransitions timers() {
    return timers;
  }

  public OperatorActions actions() {
    return actions;
  }

  TransitionRecorder recorder() {
    return recorder;
  }

  QueuePolicy policy() {
    return recorder.policy();
  }

  QueueCounterRow counters() {
    return recorder.counters();
  }

  QueueCache memory() {
    return recorder.memory();
  }

  LeaseRateLimiter rate() {
    return rate;
  }

  public Instant now() {
    return time.now();
  }

  ClockReading time() {
    return time;
  }

  Instant createdAt() {
    return queue.createdAt();
  }

  public boolean hasLeases() {
    return counters().inFlightMessages() > 0;
  }

  /**
   * Returns the entry that a command has read without a lock, with the present incarnation. After a
   * restore, the node also forgets its outdated entry, so that it accepts the new tokens.
   */
  QueueEntry current(QueueEntry read) {
    if (read.incarnation().equals(queue.incarnation())) {
      return read;
    }
    stores.directory().forget(read.address());
    return new QueueEntry(read.id(), read.address(), queue.incarnation(), read.protection());
  }

  /** Returns the entry that a command has read without a lock, with the present protection. */
  QueueEntry withProtection(QueueEntry read) {
    return new QueueEntry(read.id(), read.address(), read.incarnation(), queue.protection());
  }

  /** Throws TOKEN_INVALID if a token was decrypted for an earlier incarnation of the queue. */
  void requireIncarnation(QueueEntry ofToken) {
    if (!current(ofToken).equals(ofToken)) {
      throw DeliveryTokens.invalid();
    }
  }

  /**
   * Requires that the queue is not paused.
   *
   * @throws RestanteException DISPATCH_PAUSED if it is
   */
  void requireRunning() {
    queue.requireRunning();
  }

  /** Prepares the first receive that leases messages in their order. */
  void beginReceiving() {
    bringUpToDate();
    recorder.setReceiving();
  }

  /** Applies due transitions, and finds the first messages of changed ordering keys. */
  void bringUpToDate() {
    timers.sweep(DueTransitions.SWEEP_LIMIT);
    recorder.updateHeads();
  }

  /**
   * Returns a message by the id that its producer gave it.
   *
   * @throws NotFoundException if there is none
   */
  public QueueMessage require(String messageId) {
    return find(messageId).orElseThrow(NotFoundException::new);
  }

  public Optional<QueueMessage> find(String messageId) {
    changes.write();
    return stores
        .messages()
        .message(new ProducerMessageId(entry.id(), messageId))
        .map(changes::track);
  }

  /** Returns a message that was read under the lock, with the changes of this transaction. */
  public QueueMessage track(QueueMessage read) {
    return changes.track(read);
  }
}
