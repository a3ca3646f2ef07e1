package io.restante.access.service;

import io.restante.access.Caller;
import java.time.Instant;

/**
 * The principal of a token that Restante has issued and not revoked.
 *
 * @param tokenId the id of the token's row
 * @param expiresAt when the token expires, or null for never
 * @param lastUsedOn the stored day of its last use, or null
 */
public record TokenOwner(Caller caller, long tokenId, Instant expiresAt, Instant lastUsedOn) {
  boolean isUsable(Instant now) {
    return expiresAt == null || expiresAt.isAfter(now);
  }
}
