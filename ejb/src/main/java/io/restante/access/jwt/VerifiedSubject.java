package io.restante.access.jwt;

import java.time.Instant;

/**
 * The subject of a valid token of the identity provider.
 *
 * @param expiresAt when the token expires, with the allowed difference of the clocks
 */
public record VerifiedSubject(String subject, Instant expiresAt) {}
