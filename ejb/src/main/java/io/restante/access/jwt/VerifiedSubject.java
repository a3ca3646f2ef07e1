package io.restante.access.jwt;

import java.time.Instant;

/**
 * The subject of a well-signed token of the identity provider.
 *
 * @param expiresAt when the token expires, with the allowed difference of the clocks
 */
public record VerifiedSubject(String issuer, String subject, Instant expiresAt) {
  boolean isValidAt(Instant time) {
    return expiresAt.isAfter(time);
  }
}
