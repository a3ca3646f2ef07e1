package io.restante.amqp.link;

import io.restante.access.ratelimit.RequestRateLimiter;
import io.restante.amqp.AmqpConfig;
import io.restante.amqp.AmqpMetrics;
import io.restante.engine.body.LargeMessageMemory;
import io.restante.platform.config.MemoryBudget;
import io.restante.platform.time.ClockReading;
import io.restante.platform.time.Ticker;
import io.restante.protocol.resource.FeedFactory;
import io.restante.protocol.resource.ResourceAutoCreator;
import io.restante.protocol.resource.SendTargets;
import io.restante.protocol.resource.SubscriberRegistry;
import io.restante.protocol.resource.SubscriptionRemover;
import io.restante.protocol.resource.TemporaryResources;
import java.util.function.Supplier;

/**
 * The dependencies that all links of a node share.
 *
 * @param transactionMemory the bytes of messages in open transactions
 */
public record LinkServices(
    AmqpConfig config,
    SendTargets targets,
    FeedFactory feeds,
    SubscriberRegistry subscribers,
    SubscriptionRemover unsubscribes,
    TemporaryResources temporary,
    ResourceAutoCreator missing,
    LargeMessageMemory large,
    RequestRateLimiter rates,
    AmqpMetrics metrics,
    MemoryBudget transactionMemory,
    Supplier<ClockReading> time,
    Ticker ticker) {}
