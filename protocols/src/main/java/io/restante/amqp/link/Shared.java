package io.restante.amqp.link;

import io.restante.amqp.AmqpConfig;
import io.restante.amqp.AmqpMetrics;
import io.restante.body.LargeMessages;
import io.restante.config.Budget;
import io.restante.protocol.resource.Feeds;
import io.restante.protocol.resource.MissingResources;
import io.restante.protocol.resource.Subscribers;
import io.restante.protocol.resource.Targets;
import io.restante.protocol.resource.TemporaryResources;
import io.restante.protocol.resource.Unsubscribes;
import io.restante.ratelimit.RateLimits;
import io.restante.time.Ticker;
import java.time.Clock;

/**
 * What all links of a node share.
 *
 * @param transactionMemory the bytes of messages in open transactions
 */
public record Shared(
    AmqpConfig config,
    Targets targets,
    Feeds feeds,
    Subscribers subscribers,
    Unsubscribes unsubscribes,
    TemporaryResources temporary,
    MissingResources missing,
    LargeMessages large,
    RateLimits rates,
    AmqpMetrics metrics,
    Budget transactionMemory,
    Clock clock,
    Ticker ticker) {}
