package io.restante.queue.service;

import io.restante.body.EncryptedBody;
import io.restante.command.Mark;
import io.restante.error.NotFoundException;
import io.restante.error.RestanteException;
import io.restante.failure.FailureChanges;
import io.restante.outbox.OutboxIntent;
import io.restante.queue.DeliverySettlement;
import io.restante.queue.MessageState;
import io.restante.queue.OnExpiry;
import io.restante.queue.QueuePolicy;
import io.restante.queue.Settlement;
import io.restante.queue.intake.Intake;
import io.restante.queue.intake.IntakeRow;
import io.restante.queue.message.LeaseRate;
import io.restante.queue.message.MessageTerms;
import io.restante.queue.message.MessageVersion;
import io.restante.queue.message.QueueCounterRow;
import io.restante.queue.message.QueueMessage;
import io.restante.queue.message.SearchStarts;
import io.restante.queue.replace.Replacements;
import io.restante.queue.store.LeasedRows;
import io.restante.queue.store.MessageChanges;
import io.restante.queue.store.MessageIndex;
import io.restante.queue.store.MessageRetention;
import io.restante.queue.store.Queue;
import io.restante.queue.store.QueueEntry;
import io.restante.queue.store.QueueStore;
import io.restante.queue.store.SentId;
import io.restante.queue.store.TimerStore;
import io.restante.queue.subqueue.Subqueues;
import io.restante.resource.Amount;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A locked queue of a transaction. All changes of its messages go through this class. It updates
 * the counters and the rows by which messages are found, and notifies consumers.
 */
public final class LockedQueue {
  /**
   * The most due timers that a send, a receive or a change of the queue handles at once. The
   * batches of the timer task are larger.
   */
  public static final int SWEEP = 256;

  private static final int MAX_SWEEPS = 20;

  /** How long consumers wait before they look again at a due message that is busy. */
  private static final Duration AFTER_BUSY = Duration.ofMillis(250);

  private final QueueEntry entry;
  private final Queue queue;
  private final QueueCounterRow counters;
  private final QueuePolicy policy;
  private final QueueStores stores;
  private final MessageChanges changes;
  private final FailureChanges failures;
  private final LeasedRows leased;
  private final Intake intake;
  private final Replacements replacements;
  private final MessageIndex index;
  private final Subqueues subqueues;
  private final LeaseRate rate;
  private final MessageRetention retention;
  private final QueueMemory memory;
  private final Instant now;
  private final List<OutboxIntent> intents = new ArrayList<>();
  private final long inFlightBefore;
  private final boolean wasAtLimit;
  private boolean modified;
  private boolean hasNewMessages;
  private boolean receiving;
  private boolean hasRestInIntake;
  private boolean hasBusyDue;

  /**
   * The parts of a transaction that all its queues share.
   *
   * @param now when the queues were locked
   */
  record Shared(
      QueueStores stores,
      MessageChanges changes,
      FailureChanges failures,
      LeasedRows leased,
      Intake intake,
      Replacements replacements,
      Instant now) {}

  LockedQueue(
      QueueEntry entry, QueueStore.Locked locked, Optional<QueueMemory> remembered, Shared shared) {
    this.entry = entry;
    this.queue = locked.queue();
    this.counters = locked.counters();
    this.policy = queue.policy();
    this.stores = shared.stores();
    this.changes = shared.changes();
    this.failures = shared.failures();
    this.leased = shared.leased();
    this.intake = shared.intake();
    this.replacements = shared.replacements();
    this.now = shared.now();
    this.memory =
        remembered.orElseGet(
            () -> new QueueMemory(!MessageIndex.isInArrivalOrder(policy) || !counters.hasUnread()));
    this.subqueues = new Subqueues(counters, policy, stores.subqueues(), memory.subqueues());
    this.rate = new LeaseRate(policy, counters);
    this.index = new MessageIndex(counters, policy, changes, subqueues, memory.timers());
    this.retention =
        new MessageRetention(counters, index, changes, stores.config().finishedMaxAge(), now);
    this.inFlightBefore = counters.inFlightMessages();
    this.wasAtLimit = !counters.hasRoomInFlight(policy.payloadLimitBytes(), policy);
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

  /** Throws TOKEN_INVALID if a token was decrypted for an earlier incarnation of the queue. */
  void requireIncarnation(QueueEntry ofToken) {
    if (!current(ofToken).equals(ofToken)) {
      throw DeliveryTokens.invalid();
    }
  }

  QueuePolicy policy() {
    return policy;
  }

  QueueCounterRow counters() {
    return counters;
  }

  Subqueues subqueues() {
    return subqueues;
  }

  LeaseRate rate() {
    return rate;
  }

  QueueMemory memory() {
    return memory;
  }

  MessageIndex index() {
    return index;
  }

  public Instant now() {
    return now;
  }

  /** Returns true if the queue or its messages were changed. */
  boolean isModified() {
    return modified;
  }

  /**
   * Returns true if the queue can lease messages that it could not lease before the transaction.
   */
  boolean canLeaseMore() {
    return hasNewMessages || (wasAtLimit && counters.inFlightMessages() < inFlightBefore);
  }

  void mark(Mark mark) {
    counters.mark(mark);
    index.mark(mark);
    subqueues.mark(mark);
    mark.keep(intents);
    boolean wasModified = modified;
    boolean hadNewMessages = hasNewMessages;
    mark.restore(
        () -> {
          modified = wasModified;
          hasNewMessages = hadNewMessages;
          memory.forget();
        });
  }

  /** Prepares the first receive that leases messages in their order. */
  void beginReceiving() {
    bringUpToDate();
    receiving = true;
  }

  /** Applies due transitions, and finds the first messages of changed ordering keys. */
  void bringUpToDate() {
    sweep(SWEEP);
    updateHeads();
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

  /** Returns true if a receive has begun to lease messages. */
  boolean isReceiving() {
    return receiving;
  }

  /** Returns true if the queue has timers, and it is known that none of them is needed. */
  boolean hasOnlyVoidTimers() {
    return counters.isEmpty()
        && counters.starts().firstTimer() != null
        && memory.timers().areComplete();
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

  /**
   * Requires that the queue is not paused.
   *
   * @throws RestanteException DISPATCH_PAUSED if it is
   */
  void requireRunning() {
    queue.requireRunning();
  }

  /**
   * Applies due transitions if the queue has no room for new messages. They remove expired
   * messages.
   */
  void makeRoom(Amount needed) {
    int sweeps = 0;
    while (sweeps < MAX_SWEEPS
        && !counters.hasRoom(needed.messages(), needed.bytes(), policy)
        && sweep(SWEEP) == SWEEP) {
      sweeps++;
    }
  }

  /** Gives the queue a gate. Returns false if it had one. */
  public boolean addGate() {
    modified = true;
    return stores.gates().add(entry.id());
  }

  /** Takes in the rows of the intake for which the queue has room. Refuses none of them. */
  void takeIn() {
    long room = Math.max(0, policy.maxStoredMessages() - counters.counters().storedMessages());
    takeIn((int) Math.min(Intake.PAGE - 1, room) + 1, this::hasRoomFor).stream()
        .map(changes::track)
        .filter(message -> message.isExpired(now))
        .forEach(this::applyDueTransition);
  }

  private boolean hasRoomFor(IntakeRow row) {
    makeRoom(row.amount());
    return counters.hasRoom(1, row.terms().bytes(), policy);
  }

  private List<QueueMessage> takeIn(int firstPage, Predicate<IntakeRow> accepts) {
    List<QueueMessage> taken = new ArrayList<>();
    hasRestInIntake =
        intake.takeIn(
            entry.id(),
            firstPage,
            accepts,
            row -> taken.add(add(row.terms(), row.body(), row.sentAt())));
    return taken;
  }

  /** Returns true if rows remain in the intake, because the queue has no room for them. */
  public boolean hasRestInIntake() {
    return hasRestInIntake;
  }

  /**
   * Cancels the messages that remain in the intake and were sent up to a time. They need no room.
   * Returns their number.
   */
  public long purgeIntake(Instant before) {
    long purged = 0;
    if (hasRestInIntake) {
      for (QueueMessage message : takeIn(Intake.PAGE, row -> !row.sentAt().isAfter(before))) {
        purged += purge(message, before) ? 1 : 0;
      }
    }
    return purged;
  }

  /**
   * Requires that the queue accepts a new message, if it has room. A late one is accepted while
   * there is room, so that its expiry leaves a trace.
   */
  void requireValid(MessageTerms terms) {
    terms.require(
        policy, terms.isLate(now) && hasRoom(terms) ? terms.expiresAt().minusMillis(1) : now);
    replacements.requireUsableKey(entry.id(), terms);
  }

  /** Returns the waiting messages that a new one would replace. An expired one replaces none. */
  List<QueueMessage> replacedBy(MessageTerms terms) {
    return terms.replacement() == null || terms.isExpired(now)
        ? List.of()
        : replacements.replacedBy(entry.id(), terms);
  }

  /**
   * Returns true if there is room for a message, or for its difference to those that it replaces.
   */
  boolean hasRoom(MessageTerms terms) {
    List<QueueMessage> replaced = replacedBy(terms);
    return replaced.isEmpty()
        ? hasRoom(new Amount(1, terms.bytes()))
        : hasQuota(0, terms.bytes() - replaced.stream().mapToLong(QueueMessage::bytes).sum());
  }

  /** Returns true if the queue may grow. New messages must not overtake the rows of the intake. */
  boolean hasRoom(Amount more) {
    return !hasRestInIntake && hasQuota(more.messages(), more.bytes());
  }

  /** A quota of which the caller needs nothing may be full. */
  private boolean hasQuota(long messages, long bytes) {
    return counters.hasRoom(
        messages > 0 ? messages : Long.MIN_VALUE, bytes > 0 ? bytes : Long.MIN_VALUE, policy);
  }

  /** Stores a message that is valid and has room. It may have expired since its send. */
  QueueMessage store(MessageTerms terms, EncryptedBody body) {
    QueueMessage message = add(terms.at(now), body, now);
    if (message.isExpired(now)) {
      applyDueTransition(message);
    }
    return message.isReplaceable() ? followKey(message) : message;
  }

  QueueMessage pin(QueueMessage message) {
    return change(message, message.pin(counters));
  }

  private QueueMessage add(MessageTerms terms, EncryptedBody body, Instant sentAt) {
    List<QueueMessage> replaced = replacedBy(terms);
    replaced.forEach(this::replace);
    QueueMessage message =
        QueueMessage.takeIn(
            terms.ranked(counters.nextSequence() + 1).stored(policy, replaced, sentAt),
            counters,
            sentAt);

    changes.add(message, body);
    counters.count(null, message.state());
    if (index.add(message)) {
      hasNewMessages = true;
      memory.add(message, body);
    } else if (!message.subqueue().isPlain() && message.state() == MessageState.READY) {
      memory.addOther(message, body);
    }
    modified = true;
    return message;
  }

  /** Settles a delivery. Returns the new state of its message. */
  public MessageState settle(
      QueueMessage message, long fence, Settlement settlement, DeliverySettlement how) {
    QueueMessage settled =
        switch (settlement) {
          case ACK -> message.ack(fence, counters, now);
          case NACK -> nack(message, fence, how);
          case RENEW ->
              message.renew(
                  fence, policy.requireLease(how.leaseWithin(policy.maxLeaseSeconds())), now);
          case RELEASE -> message.release(fence, counters, now);
        };
    return change(message, settled).state();
  }

  private QueueMessage nack(QueueMessage message, long fence, DeliverySettlement how) {
    QueueMessage failed =
        how.isFinal()
            ? message.nackFinal(fence, how.reason(), policy, counters, now)
            : message.nack(fence, how.reason(), policy, counters, stores.random(), now);
    if (failed.state().isParked()) {
      failures.store(failed.failure(), how.detail());
      return failed;
    }
    return how.delay() == null ? failed : failed.retryAt(now.plusMillis(how.delay().toMillis()));
  }

  public boolean hasLeases() {
    return counters.inFlightMessages() > 0;
  }

  /** Ends a delivery as {@link QueueMessage#postpone} does. Returns the new state. */
  MessageState postpone(QueueMessage message, long fence, DeliverySettlement how) {
    return change(message, message.postpone(fence, how.reason(), how.delay(), counters, now))
        .state();
  }

  /** Releases a delivery of a forward that has not reached the target. Returns the new state. */
  public MessageState releaseUndelivered(QueueMessage message, long fence) {
    return change(message, message.release(fence, counters, now).undelivered()).state();
  }

  /** Finishes a message that an application has marked. */
  void finishMarked(QueueMessage message) {
    change(message, message.finishMarked(counters));
  }

  /** Acknowledges a delivery, and stores the digest of its atomic command. */
  MessageState acknowledge(QueueMessage message, long fence, byte[] digest) {
    return change(message, message.ack(fence, counters, now).withFinishedBy(digest)).state();
  }

  /**
   * Applies due transitions. A lease stays due while an application's transaction has locked its
   * message.
   *
   * @param limit the greatest number of timers. There can be up to twice as many messages
   * @return how many timers or messages there were. If it is less than the limit, no more are due
   */
  public int sweep(int limit) {
    SearchStarts starts = counters.starts();
    if (!starts.isDue(now)) {
      return 0;
    }
    changes.write();
    TimerStore.Due due = stores.timers().take(entry.id(), starts.firstTimer(), now, limit);
    apply(due);
    // A caller that continued would meet the busy messages again and again.
    return due.complete() || hasBusyDue ? Math.min(due.messages().size(), limit - 1) : limit;
  }

  /** Applies the transitions of the timers that this transaction has taken. */
  void apply(TimerStore.Due due) {
    modified = true;
    counters.starts().beginTimersAt(due.next());
    if (counters.hasGate()) {
      leased.lock(
          due.messages().stream().filter(this::hasExpiredLease).map(QueueMessage::key).toList(),
          false);
    }
    replacements.readForDue(due.messages());
    for (QueueMessage read : due.messages()) {
      QueueMessage message = changes.track(read);
      if (message.state().isTerminal()) {
        retention.timerFired(message);
      } else if (hasExpiredLease(message) && leased.isBusy(message.key())) {
        index.keepDue(message);
        hasBusyDue = true;
      } else {
        applyDueTransition(message);
      }
    }
  }

  private boolean hasExpiredLease(QueueMessage message) {
    return message.state() == MessageState.LEASED && message.isDue(now);
  }

  /** Deletes messages that were finished long ago. Returns how many rows it has read. */
  public int prune(int limit) {
    if (!retention.isDue()) {
      return 0;
    }
    modified = true;
    return retention.prune(stores.lists(), limit);
  }

  /** Applies the transition of a message, if one is due. */
  void applyDueTransition(QueueMessage message) {
    QueueMessage after = message.applyDueTransition(policy, counters, stores.random(), now);
    boolean becomesValue = message.isDeferredValue() && after.state() == MessageState.READY;
    change(message, becomesValue ? replacements.activated(after, message.dueAt()) : after);
  }

  /** Parks a message whose body is damaged. */
  void parkDamaged(QueueMessage message) {
    change(message, message.parkDamaged(policy, counters, now));
  }

  QueueMessage lease(QueueMessage message, String holder, Duration length, boolean forwards) {
    QueueMessage leased = message.lease(holder, length, counters, now);
    rate.use(now);
    return change(message, forwards ? leased.forwarded() : leased);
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
    return stores.messages().message(new SentId(entry.id(), messageId)).map(changes::track);
  }

  /**
   * Returns a message without its expiry if this has passed while it was parked, and the queue
   * keeps expired messages.
   */
  QueueMessage redrivable(QueueMessage message) {
    return policy.onExpiry() == OnExpiry.PARK
            && message.state().isParked()
            && message.isExpired(now)
        ? message.withTerms(null, message.replacement())
        : message;
  }

  /** Returns true if the expiry of a parked message prevents its redrive. */
  public boolean isOverdue(QueueMessage message) {
    return redrivable(message).isExpired(now);
  }

  /** Returns a message that was read under the lock, with the changes of this transaction. */
  public QueueMessage track(QueueMessage read) {
    return changes.track(read);
  }

  /** Redrives a parked message. */
  public QueueMessage redrive(QueueMessage message, MessageVersion expected, Instant notBefore) {
    return change(message, redrivable(message).redrive(expected, notBefore, counters, now));
  }

  /** Redrives a parked message, unless it has expired. Returns true if it was redriven. */
  public boolean redrive(QueueMessage read) {
    QueueMessage message = changes.track(read);
    if (isOverdue(message)) {
      return false;
    }
    redrive(message, message.version(), null);
    return true;
  }

  public QueueMessage cancel(QueueMessage message, MessageVersion expected) {
    return change(message, message.cancel(expected, counters, now));
  }

  /** Cancels a parked or waiting message, of which another queue has got a copy. */
  public QueueMessage moved(QueueMessage read) {
    QueueMessage message = changes.track(read);
    return change(message, message.moved(counters, now));
  }

  Instant createdAt() {
    return queue.createdAt();
  }

  /** Parks a message that has waited for room to be parked. */
  public QueueMessage park(QueueMessage message, MessageVersion expected) {
    return change(message, redrivable(message).parkPending(expected, policy, counters, now));
  }

  /**
   * Cancels a message if it is ready or scheduled and was sent up to a time. Returns true if it was
   * cancelled.
   */
  public boolean purge(QueueMessage read, Instant before) {
    QueueMessage message = changes.track(read);
    if (!message.isWaiting() || message.enqueuedAt().isAfter(before)) {
      return false;
    }
    cancel(message, message.version());
    return true;
  }

  /** Returns when the next transition may be due, or the rate allows a lease again. */
  Optional<Instant> nextDue() {
    SearchStarts starts = counters.starts();
    Instant soonest = hasBusyDue ? now.plus(AFTER_BUSY) : now;
    return Stream.concat(
            Stream.ofNullable(starts.isDue(now) ? soonest : starts.firstTimer()),
            rate.blockedUntil(now).stream())
        .min(Comparator.naturalOrder());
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

  /** Records a changed message. A new dead letter also gets a reference in the broker. */
  private QueueMessage change(QueueMessage before, QueueMessage after) {
    if (before.version().equals(after.version())) {
      return after;
    }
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
    hasNewMessages |= index.change(before, after);
    modified = true;
    if (after.state() == MessageState.DEAD_LETTERED) {
      intents.add(DeadMessage.reference(entry, after).intent(now));
    } else if (after.state().isTerminal()) {
      retention.finished(after);
    }
    return before.isReplaceable() == after.isReplaceable() ? after : followKey(after);
  }

  /**
   * Follows a message with a replace key that begins or ceases to wait. Returns it as it is then.
   */
  private QueueMessage followKey(QueueMessage message) {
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
}
