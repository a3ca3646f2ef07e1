package io.restante.adapter;

import io.restante.engine.body.ByteSemaphore;
import io.restante.node.LeaseHolders;
import io.restante.platform.time.Ticker;
import io.restante.protocol.resource.TemporaryResources;
import java.time.Duration;
import java.util.function.UnaryOperator;

/** The dependencies of the {@link LocalEngine} and of its sources. */
record EngineServices(
    ApplicationAccess applications,
    ProducerService sends,
    ConsumerService sources,
    CallersTransaction transaction,
    TemporaryResources temporary,
    LeaseHolders holders,
    ByteSemaphore largeSends,
    UnaryOperator<Duration> idleWait,
    Ticker ticker,
    DeliveryTraces traces) {}
