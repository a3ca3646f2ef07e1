package io.restante.queue.service;

import io.restante.engine.body.EncryptedBody;
import io.restante.engine.resource.MessageVolume;
import io.restante.queue.QueuePolicy;
import io.restante.queue.intake.IntakeDrainer;
import io.restante.queue.intake.IntakeRow;
import io.restante.queue.message.MessageTerms;
import io.restante.queue.message.QueueCounterRow;
import io.restante.queue.message.QueueMessage;
import io.restante.queue.replace.LastValueIndex;
import io.restante.queue.store.MessageChangeSet;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/**
 * Admits new messages to a locked queue within its quotas. A message comes from a send, or from the
 * intake, where an application has committed it without the lock of the queue.
 *
 * <p>While rows remain in the intake, a send has room only if it replaces a waiting message.
 */
public final class QueueAdmission {
  private static final int MAX_SWEEPS = 20;

  private final TransitionRecorder recorder;
  private final DueTransitions timers;
  private final OperatorActions actions;
  private final QueueCounterRow counters;
  private final QueuePolicy policy;
  private final QueueStores stores;
  private final MessageChangeSet changes;
  private final IntakeDrainer intake;
  private final LastValueIndex replacements;
  private final Instant now;
  private final Instant passed;
  private boolean hasRestInIntake;

  QueueAdmission(
      TransitionRecorder recorder,
      DueTransitions timers,
      OperatorActions actions,
      QueueTransactionContext shared) {
    this.recorder = recorder;
    this.timers = timers;
    this.actions = actions;
    this.counters = recorder.counters();
    this.policy = recorder.policy();
    this.stores = shared.stores();
    this.changes = shared.changes();
    this.intake = shared.intake();
    this.replacements = shared.replacements();
    this.now = shared.now();
    this.passed = shared.time().earlierTime();
  }

  /**
   * Requires that the queue accepts a new message, if it has room. A late one is accepted while
   * there is room, so that its expiry leaves a trace.
   */
  void requireValid(MessageTerms terms) {
    terms.require(
        policy, terms.isLate(passed) && hasRoom(terms) ? terms.expiresAt().minusMillis(1) : passed);
    replacements.requireUsableKey(counters.queueId(), terms);
  }

  /**
   * Returns true if there is room for a message, or for its difference to those that it replaces.
   */
  boolean hasRoom(MessageTerms terms) {
    List<QueueMessage> replaced = recorder.replacedBy(terms);
    return replaced.isEmpty()
        ? hasRoom(new MessageVolume(1, terms.bytes()))
        : hasQuota(0, terms.bytes() - replaced.stream().mapToLong(QueueMessage::bytes).sum());
  }

  /** Returns true if the queue may grow. New messages must not overtake the rows of the intake. */
  boolean hasRoom(MessageVolume more) {
    return !hasRestInIntake && hasQuota(more.messages(), more.bytes());
  }

  /** A quota of which the caller needs nothing may be full. */
  private boolean hasQuota(long messages, long bytes) {
    return counters.hasRoom(
        messages > 0 ? messages : Long.MIN_VALUE, bytes > 0 ? bytes : Long.MIN_VALUE, policy);
  }

  /**
   * Applies due transitions if the queue has no room for new messages. They remove expired
   * messages.
   */
  void makeRoom(MessageVolume needed) {
    sweepWhile(() -> !counters.hasRoom(needed.messages(), needed.bytes(), policy));
  }

  /**
   * Lets the delayed messages that are due join their groups. Otherwise a new message would
   * overtake them while their timers are late.
   */
  void joinDueMessages() {
    sweepWhile(() -> policy.messageGroups() != null);
  }

  private void sweepWhile(BooleanSupplier isNeeded) {
    int sweeps = 0;
    while (sweeps < MAX_SWEEPS
        && isNeeded.getAsBoolean()
        && timers.sweep(DueTransitions.SWEEP_LIMIT) == DueTransitions.SWEEP_LIMIT) {
      sweeps++;
    }
  }

  /** Stores a message that is valid and has room. It may have expired since its send. */
  QueueMessage store(MessageTerms terms, EncryptedBody body) {
    QueueMessage message = recorder.add(terms.at(now), body, now);
    if (message.isExpired(now)) {
      timers.applyDueTransition(message);
    }
    return message.isReplaceable() ? recorder.followKey(message) : message;
  }

  /** Gives the queue a gate. Returns false if it had one. */
  public boolean addGate() {
    recorder.setModified();
    return stores.gates().add(counters.queueId());
  }

  /** Takes in the rows of the intake for which the queue has room. Refuses none of them. */
  void takeIn() {
    long room = Math.max(0, policy.maxStoredMessages() - counters.counters().storedMessages());
    takeIn((int) Math.min(IntakeDrainer.PAGE_SIZE - 1, room) + 1, this::hasRoomFor).stream()
        .map(changes::track)
        .filter(message -> message.isExpired(now))
        .forEach(timers::applyDueTransition);
  }

  private List<QueueMessage> takeIn(int firstPage, Predicate<IntakeRow> accepts) {
    List<QueueMessage> taken = new ArrayList<>();
    hasRestInIntake =
        intake.takeIn(
            counters.queueId(),
            firstPage,
            accepts,
            row -> taken.add(recorder.add(row.terms(), row.body(), row.sentAt())));
    return taken;
  }

  private boolean hasRoomFor(IntakeRow row) {
    makeRoom(row.amount());
    return counters.hasRoom(1, row.terms().bytes(), policy);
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
      for (QueueMessage message :
          takeIn(IntakeDrainer.PAGE_SIZE, row -> !row.sentAt().isAfter(before))) {
        purged += actions.purge(message, before) ? 1 : 0;
      }
    }
    return purged;
  }
}
