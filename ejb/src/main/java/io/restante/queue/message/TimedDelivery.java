package io.restante.queue.message;

import io.restante.queue.Delivery;
import java.time.Instant;

/**
 * A delivery with the times of its message.
 *
 * @param sequence the number of the message in its queue
 * @param expiresAt null if the message does not expire
 */
public record TimedDelivery(
    Delivery delivery, long sequence, Instant enqueuedAt, Instant expiresAt) {}
