package io.restante.mailbox.administration;

import io.restante.mailbox.store.EnvelopeHead;
import java.time.Duration;
import java.time.Instant;

/**
 * A shorter time to live for envelopes that already exist.
 *
 * @param fixedAt the reduction applies to envelopes that were accepted up to this time
 * @param ttl the longest life of these envelopes, from when they were accepted
 */
public record TtlReduction(Instant fixedAt, Duration ttl) {
  /** Returns the time up to which accepted envelopes are removed. Later ones get a shorter life. */
  public Instant cutoff() {
    return fixedAt.minus(ttl);
  }

  boolean shortens(EnvelopeHead envelope) {
    return envelope.expiresAt().isAfter(envelope.acceptedAt().plus(ttl));
  }

  boolean removes(EnvelopeHead envelope) {
    return !envelope.acceptedAt().isAfter(cutoff());
  }
}
