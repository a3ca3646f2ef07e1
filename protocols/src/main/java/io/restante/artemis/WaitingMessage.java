package io.restante.artemis;

import io.restante.engine.body.AbsoluteExpiry;
import java.time.Instant;
import java.util.function.IntFunction;

/**
 * A message in Artemis, whose body is read only on demand.
 *
 * @param id its id in Restante, which is the same in each run
 * @param jmsId null if it has no {@code JMSMessageID}
 * @param expiresAt in milliseconds since 1970, or 0
 * @param deliveryTime in milliseconds since 1970, or 0
 * @param amqp returns the encoded message, or refuses one above the given size
 */
record WaitingMessage(
    long coreId,
    String id,
    String jmsId,
    long expiresAt,
    long deliveryTime,
    IntFunction<byte[]> amqp) {

  /** Returns true also if the message expires before its delivery time, which Artemis allows. */
  boolean isExpired(Instant now) {
    return AbsoluteExpiry.of(expiresAt) != null
        && expiresAt <= Math.max(now.toEpochMilli(), deliveryTime);
  }
}
