package io.restante.mailbox.status;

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
    if (stored.state() == EnvelopeState.FINALIZED
        || stored.expiresAt() == null
        || stored.expiresAt().isAfter(now)) {
      return Optional.of(stored);
    }
    return isReported ? Optional.of(withoutOutcome()) : Optional.empty();
  }

  private EnvelopeStatus withoutOutcome() {
    return new EnvelopeStatus(
        stored.sender(),
        stored.messageId(),
        EnvelopeState.FINALIZED,
        stored.acceptedAt(),
        stored.expiresAt(),
        null,
        stored.outcomeVisible(),
        null,
        null);
  }
}
