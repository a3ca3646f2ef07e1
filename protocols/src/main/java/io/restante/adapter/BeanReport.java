package io.restante.adapter;

import java.time.Instant;

/**
 * A message-driven bean that is active on this node.
 *
 * @param source the address of its queue or group, or null while it has none open
 * @param lastError null if it has had none
 * @param stuckDeliveries the deliveries that still run although their transaction has timed out
 * @param lastCommit the path of its last commit, or null
 */
public record BeanReport(
    String application,
    String bean,
    String source,
    int slots,
    int slotsInUse,
    String lastError,
    Instant lastErrorAt,
    int stuckDeliveries,
    String lastCommit) {
  BeanReport withError(String text, Instant time) {
    return new BeanReport(
        application, bean, source, slots, slotsInUse, text, time, stuckDeliveries, lastCommit);
  }
}
