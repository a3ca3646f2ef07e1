package io.restante.queue.service;

import io.restante.engine.failure.FailureChanges;
import io.restante.queue.intake.IntakeDrainer;
import io.restante.queue.replace.LastValueIndex;
import io.restante.queue.store.LeasedMessageLocks;
import io.restante.queue.store.MessageChangeSet;
import java.time.Instant;

/**
 * The parts of a transaction that all its locked queues share.
 *
 * @param now when the queues were locked
 */
record QueueTransactionContext(
    QueueStores stores,
    MessageChangeSet changes,
    FailureChanges failures,
    LeasedMessageLocks leased,
    IntakeDrainer intake,
    LastValueIndex replacements,
    Instant now) {}
