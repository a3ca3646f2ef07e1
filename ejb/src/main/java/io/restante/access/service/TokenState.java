package io.restante.access.service;

import java.time.Instant;

/** A token as administrators see it, without its secret. */
public record TokenState(
    String tokenId, String label, Instant createdAt, Instant expiresAt, Instant revokedAt) {}
