package io.restante.queue.diagnosis;

import java.time.Instant;

/**
 * The push or the forward of a queue, while it backs off. It has nothing of the target, so each
 * reader of the queue may see it.
 *
 * @param kind {@code push} or {@code forward}
 */
public record FailingSender(String kind, String code, Instant since, Instant nextAt) {}
