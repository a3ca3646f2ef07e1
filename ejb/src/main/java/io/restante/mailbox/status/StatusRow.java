package io.restante.mailbox.status;

import io.restante.mailbox.EnvelopeOutcome;
import io.restante.mailbox.EnvelopeState;
import io.restante.mailbox.EnvelopeStatus;
import java.time.Instant;
import java.util.Optional;

/**
 * An envelope or a tombstone as it is stored.
 *
 * @param isReported whether it is an envelope with {@code reportTo}, whose expiry leaves a
 *     tombstone
 */
record StatusRow(EnvelopeStatus stored, boolean isReported) {
  /**
   * Returns the status at a time, or nothing if the envelope has expired without a trace.
   *
   * <p>An expired envelope gets its outcome only from its tombstone. Until then, a transaction that
   * has acknowledged it in time can commit, and its report would contradict {@code EXPIRED}.
   */
  Optional<EnvelopeStatus> at(Instant now) {
    if (stored.state() == EnvelopeState.FINALIZED) {
      boolean hasExpired = stored.outcome() == EnvelopeOutcome.EXPIRED;
      return Optional.of(hasExpired ? finalizedAt(stored.expiresAt()) : stored);
    }
    if (stored.expiresAt() == null || stored.expiresAt().isAfter(now)) {
      return Optional.of(stored);
    }
    return isReported ? Optional.of(finalizedAt(null)) : Optional.empty();
  }

  private EnvelopeStatus finalizedAt(Instant time) {
    return new EnvelopeStatus(
        stored.sender(),
        stored.messageId(),
        EnvelopeState.FINALIZED,
        stored.acceptedAt(),
        stored.expiresAt(),
        time,
        stored.outcomeVisible(),
        stored.outcome(),
        stored.reason());
  }
}
