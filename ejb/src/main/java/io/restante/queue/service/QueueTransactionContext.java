package io.restante.queue.service;

import io.restante.engine.failure.FailureChanges;
import io.restante.platform.time.ClockReading;
import io.restante.queue.intake.IntakeDrainer;
import io.restante.queue.replace.LastValueIndex;
import io.restante.queue.store.LeasedMessageLocks;
import io.restante.queue.store.MessageChangeSet;
import java.time.Instant;
import java.util.concurrent.Executor;

/**
 * The parts of a transaction that all its locked queues share.
 *
 * @param time when the queues were locked
 * @param afterCommit runs an action after the commit
 */
record QueueTransactionContext(
    QueueStores stores,
    MessageChangeSet changes,
    FailureChanges failures,
    LeasedMessageLocks leased,
    IntakeDrainer intake,
    LastValueIndex replacements,
    ClockReading time,
    Executor afterCommit) {
  Instant now() {
    return time.now();
  }
}
