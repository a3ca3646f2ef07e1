package io.restante.monitoring.overview;

import java.time.Instant;

/** A resource that needs attention. The reason decides which other components are null. */
public record Attention(
    AttentionReason reason, String resource, Long count, Instant since, String code) {}
