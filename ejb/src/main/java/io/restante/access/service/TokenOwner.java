package io.restante.access.service;

import io.restante.access.Caller;
import java.time.Instant;

/**
 * The principal that a usable token belongs to.
 *
 * @param expiresAt when the token expires, or null for never
 */
public record TokenOwner(Caller caller, Instant expiresAt) {
  boolean isUsable(Instant now) {
    return expiresAt == null || expiresAt.isAfter(now);
  }
}
