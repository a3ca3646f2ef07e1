package io.restante.adapter;

import io.restante.body.ByteSemaphore;
import io.restante.node.LeaseHolders;
import io.restante.protocol.resource.TemporaryResources;
import io.restante.time.Ticker;

/** What the engine uses. */
record EngineServices(
    ApplicationAccess applications,
    ProducerService sends,
    ConsumerService sources,
    CallersTransaction transaction,
    TemporaryResources temporary,
    LeaseHolders holders,
    ByteSemaphore largeSends,
    Ticker ticker,
    DeliveryTraces traces) {}
