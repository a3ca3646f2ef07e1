package io.restante.topic.group;

import io.restante.engine.failure.FailureDetailStore;
import io.restante.engine.idempotency.StoredReceiveStore;
import io.restante.topic.group.store.BusyKeyStore;
import io.restante.topic.group.store.DeadEventStore;
import io.restante.topic.group.store.GroupStore;
import io.restante.topic.group.store.UnfinishedEventStore;
import io.restante.topic.store.EventEncryption;
import io.restante.topic.store.EventStore;
import java.util.random.RandomGenerator;

/** The stores and other beans that a transaction needs for its groups. */
record GroupStores(
    GroupStore groups,
    UnfinishedEventStore unfinished,
    DeadEventStore dead,
    BusyKeyStore keys,
    StoredReceiveStore receives,
    EventStore events,
    FailureDetailStore failures,
    EventEncryption encryption,
    RandomGenerator random) {}
