package io.restante.queue.message;

import io.restante.queue.MessageState;
import io.restante.queue.QueuePolicy;
import java.time.Duration;
import java.time.Instant;
import java.util.random.RandomGenerator;

/** A message that a test changes. It keeps the result of the last transition. */
final class ChangingMessage {
  private final QueueCounterRow counters;
  private QueueMessage present;

  ChangingMessage(MessageTerms terms, QueuePolicy policy, QueueCounterRow counters, Instant now) {
    this.counters = counters;
    terms.require(policy, now);
    if (!counters.hasRoom(1, terms.bytes(), policy)) {
      throw QueueCounterRow.full();
    }
    this.present = QueueMessage.takeIn(terms, policy, counters, now);
  }

  QueueMessage present() {
    return present;
  }

  MessageState state() {
    return present.state();
  }

  long stateVersion() {
    return present.version().stateVersion();
  }

  int generation() {
    return present.generation();
  }

  /** Returns the end of the delay or of the lease. */
  Instant until() {
    return present.status().time();
  }

  /** Leases the message. Returns the fence of the lease. */
  long lease(Duration length, Instant now) {
    present = present.lease(MessageStatus.NO_HOLDER, length, counters, now);
    return present.fence();
  }

  void ack(long fence, Instant now) {
    present = present.ack(fence, counters, now);
  }

  void nack(long fence, QueuePolicy policy, RandomGenerator random, Instant now) {
    present = present.nack(fence, "FAILED", policy, counters, random, now);
  }

  void renew(long fence, Duration length, Instant now) {
    present = present.renew(fence, length, now);
  }

  void release(long fence, Instant now) {
    present = present.release(fence, counters, now);
  }

  void applyDueTransition(QueuePolicy policy, RandomGenerator random, Instant now) {
    present = present.applyDueTransition(policy, counters, random, now);
  }

  void parkDamaged(QueuePolicy policy, Instant now) {
    present = present.parkDamaged(policy, counters, now);
  }

  void parkPending(long version, int generation, QueuePolicy policy, Instant now) {
    present = present.parkPending(new MessageVersion(version, generation), policy, counters, now);
  }

  void redrive(long version, int generation, Instant now) {
    present =
        present.redrive(
            new MessageVersion(version, generation), null, QueuePolicy.DEFAULT, counters, now);
  }

  void cancel(long version, int generation, Instant now) {
    present = present.cancel(new MessageVersion(version, generation), counters, now);
  }
}
