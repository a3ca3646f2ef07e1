package io.restante.queue.service;

import io.restante.engine.command.ResourceStateCache;
import io.restante.engine.failure.FailureDetailStore;
import io.restante.engine.idempotency.StoredReceiveStore;
import io.restante.queue.intake.IntakeGateStore;
import io.restante.queue.intake.IntakeStore;
import io.restante.queue.replace.LastValueStore;
import io.restante.queue.store.MessageEncryption;
import io.restante.queue.store.MessageListStore;
import io.restante.queue.store.MessagePlaceStore;
import io.restante.queue.store.MessageStore;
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
    MessagePlaceStore places,
    SubqueueStore subqueues,
    TimerStore timers,
    TimerBookmarks bookmarks,
    LastValueStore replaceable,
    IntakeGateStore gates,
    IntakeStore intake,
    StoredReceiveStore receives,
    MessageEncryption encryption,
    FailureDetailStore failures,
    QueueConfig config,
    ResourceStateCache memories,
    RandomGenerator random) {}
