package io.restante.jms.spi;

import java.time.Instant;

/**
 * A message-driven bean that is active on this node.
 *
 * @param place null until its JNDI name is bound
 * @param source the address of its queue or group, or null while it has none open
 * @param lastError null if it has had none
 * @param stuckDeliveries the deliveries that still run although their transaction has timed out
 * @param lastCommit the path of its last commit, or null
 */
public record BeanState(
    String application,
    String bean,
    Place place,
    String source,
    int slots,
    int slotsInUse,
    String lastError,
    Instant lastErrorAt,
    int stuckDeliveries,
    String lastCommit) {}
