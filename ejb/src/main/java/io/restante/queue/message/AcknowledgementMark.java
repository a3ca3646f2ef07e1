package io.restante.queue.message;

import java.time.Instant;

/** The acknowledgement of a lease that an application has written to the row of its message. */
public record AcknowledgementMark(MessageKey message, long fence, Instant time) {}
