package io.restante.client.outbox;

/**
 * An item in the outbox, without its content.
 *
 * @param id the number for {@link Outbox#retry} and {@link Outbox#delete}. It is never reused
 * @param target such as {@code main/queues/orders}
 * @param itemId the {@code messageId} or {@code eventId}
 * @param code the code of the last failure, or null
 * @param attempts the number of failed attempts
 */
public record OutboxItem(long id, String target, String itemId, String code, int attempts) {}
