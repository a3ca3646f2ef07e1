package io.restante.queue.service;

import io.restante.failure.FailureChanges;
import io.restante.queue.intake.Intake;
import io.restante.queue.replace.Replacements;
import io.restante.queue.store.LeasedRows;
import io.restante.queue.store.MessageChanges;
import java.time.Instant;

/**
 * The parts of a transaction that all its locked queues share.
 *
 * @param now when the queues were locked
 */
record QueueTransactionContext(
    QueueStores stores,
    MessageChanges changes,
    FailureChanges failures,
    LeasedRows leased,
    Intake intake,
    Replacements replacements,
    Instant now) {}
