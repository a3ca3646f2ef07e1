package io.restante.queue.message;

import io.restante.queue.MessageState;
import io.restante.queue.Subqueue;
import java.time.Instant;

/**
 * A message as administrators see it, without its body.
 *
 * @param bytes the size of the body, also after it was deleted
 * @param notBefore null unless the message is scheduled
 * @param leaseUntil null unless the message is leased
 * @param holder the principal that has leased the message, or null
 * @param reason the code of the last failure
 * @param finishedAt when the message was acknowledged or cancelled, or has expired
 * @param obstacle why the message cannot be leased. Null if it is the next one, or if the request
 *     does not ask for it
 * @param detail the free text of the nack that parked the message, or null
 */
public record MessageDetails(
    String messageId,
    MessageState state,
    long stateVersion,
    int generation,
    int attempts,
    int bytes,
    String orderingKey,
    Instant enqueuedAt,
    Instant notBefore,
    Instant expiresAt,
    Instant leaseUntil,
    String holder,
    String reason,
    Instant finishedAt,
    LeaseObstacle obstacle,
    String detail,
    Subqueue subqueue,
    String replaceKey) {
  static MessageDetails of(QueueMessage message, LeaseObstacle obstacle, String detail) {
    MessageStatus status = message.status();
    MessageState state = status.state();
    return new MessageDetails(
        message.messageId(),
        state,
        status.version(),
        status.generation(),
        status.attempts(),
        message.bytes(),
        message.orderingKey(),
        message.enqueuedAt(),
        state == MessageState.SCHEDULED ? status.time() : null,
        message.expiresAt(),
        state == MessageState.LEASED ? status.time() : null,
        state == MessageState.LEASED ? status.holder() : null,
        status.reason(),
        state.isTerminal() ? status.time() : null,
        obstacle,
        detail,
        message.subqueue(),
        message.replacement() == null ? null : message.replacement().key());
  }
}
