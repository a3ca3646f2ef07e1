package io.restante.delivery.transfer;

import io.restante.platform.backoff.Failing;
import java.time.Instant;

/**
 * A forward as its operator sees it.
 *
 * @param lastAcceptedAt when the target last accepted a message, exact to 10 seconds; or null
 * @param failing null unless the forward backs off
 */
public record ForwardState(
    String peer,
    String domain,
    String queue,
    String prefix,
    String runsAs,
    Instant createdAt,
    Instant lastAcceptedAt,
    Failing failing) {}
