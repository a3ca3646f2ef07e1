package io.restante.queue.service;

import io.restante.command.RememberedStates;
import io.restante.failure.FailureDetails;
import io.restante.idempotency.StoredReceiveStore;
import io.restante.queue.intake.GateStore;
import io.restante.queue.intake.IntakeStore;
import io.restante.queue.message.QueueConfig;
import io.restante.queue.replace.ReplaceableStore;
import io.restante.queue.store.MessageEncryption;
import io.restante.queue.store.MessageListStore;
import io.restante.queue.store.MessageStore;
import io.restante.queue.store.PlaceStore;
import io.restante.queue.store.QueueStore;
import io.restante.queue.store.TimerStore;
import io.restante.queue.subqueue.SubqueueStore;
import java.util.random.RandomGenerator;

/** The stores and other beans that a transaction needs for its queues. */
record QueueStores(
    QueueStore queues,
    QueueDirectory directory,
    MessageStore messages,
    MessageListStore lists,
    PlaceStore places,
    SubqueueStore subqueues,
    TimerStore timers,
    ReplaceableStore replaceable,
    GateStore gates,
    IntakeStore intake,
    StoredReceiveStore receives,
    MessageEncryption encryption,
    FailureDetails failures,
    QueueConfig config,
    RememberedStates memories,
    RandomGenerator random) {}
