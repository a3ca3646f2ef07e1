package io.restante.queue.message;

import java.time.Instant;

/**
 * An acknowledgement that an application's transaction writes to the row of a leased message,
 * without the lock of the queue. A later batch finishes the message.
 */
public record AcknowledgementMark(MessageKey message, long fence, Instant time) {}
