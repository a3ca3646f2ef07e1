package io.restante.queue.message;

import io.restante.queue.Subqueue;
import java.time.Instant;

/**
 * The columns of a message that a selector needs. A search passes most messages, so it does not
 * read whole rows.
 *
 * @param expiresAt null if the message does not expire
 * @param orderingKey null if the message has none
 */
public record MessageSummary(
    MessageKey key,
    String messageId,
    int bytes,
    Instant enqueuedAt,
    Instant expiresAt,
    String orderingKey,
    Subqueue subqueue) {

  public static MessageSummary of(QueueMessage message) {
    return new MessageSummary(
        message.key(),
        message.messageId(),
        message.bytes(),
        message.enqueuedAt(),
        message.expiresAt(),
        message.orderingKey(),
        message.subqueue());
  }

  public long sequence() {
    return key.sequence();
  }
}
