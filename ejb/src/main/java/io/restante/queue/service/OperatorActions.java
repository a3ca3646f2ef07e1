package io.restante.queue.service;

import io.restante.queue.OnExpiry;
import io.restante.queue.QueuePolicy;
import io.restante.queue.message.MessageVersion;
import io.restante.queue.message.QueueCounterRow;
import io.restante.queue.message.QueueMessage;
import io.restante.queue.store.MessageChangeSet;
import java.time.Instant;

/**
 * Redrives, parks, cancels and purges the messages of a locked queue. These changes need no lease.
 * Operators request them, and so do schedules and the routes of dead letters.
 */
public final class OperatorActions {
  private final TransitionRecorder recorder;
  private final QueueCounterRow counters;
  private final QueuePolicy policy;
  private final MessageChangeSet changes;
  private final Instant now;

  OperatorActions(TransitionRecorder recorder, QueueTransactionContext shared) {
    this.recorder = recorder;
    this.counters = recorder.counters();
    this.policy = recorder.policy();
    this.changes = shared.changes();
    this.now = shared.now();
  }

  /** Redrives a parked message. */
  public QueueMessage redrive(QueueMessage message, MessageVersion expected, Instant notBefore) {
    return recorder.change(
        message, redrivable(message).redrive(expected, notBefore, policy, counters, now));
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

  /** Returns true if the expiry of a parked message prevents its redrive. */
  public boolean isOverdue(QueueMessage message) {
    return redrivable(message).isExpired(now);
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

  /** Parks a message that has waited for room to be parked. */
  public QueueMessage park(QueueMessage message, MessageVersion expected) {
    return recorder.change(
        message, redrivable(message).parkPending(expected, policy, counters, now));
  }

  public QueueMessage cancel(QueueMessage message, MessageVersion expected) {
    return recorder.change(message, message.cancel(expected, counters, now));
  }

  /** Cancels a parked or waiting message, of which another queue has got a copy. */
  public QueueMessage moved(QueueMessage read) {
    QueueMessage message = changes.track(read);
    return recorder.change(message, message.moved(counters, now));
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
}
