package io.restante.monitoring.overview;

import java.time.Instant;

/**
 * A resource that needs attention for a reason that {@link AttentionReason} lacks. That enum cannot
 * grow, because generated clients fail on a new value.
 *
 * @param detail a sentence for people, so that a client can show a reason which it does not know
 */
public record OverviewFinding(
    String reason, String resource, Long count, Instant since, String code, String detail) {}
