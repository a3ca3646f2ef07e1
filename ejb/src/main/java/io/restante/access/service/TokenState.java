package io.restante.access.service;

import java.time.Instant;

/**
 * A token as administrators see it, without its secret.
 *
 * @param lastUsedOn the start of the last day of its use, in UTC; or null
 */
public record TokenState(
    String tokenId,
    String label,
    Instant createdAt,
    Instant expiresAt,
    Instant revokedAt,
    Instant lastUsedOn) {}
