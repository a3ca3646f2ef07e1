package io.restante.mailbox.store;

import io.restante.mailbox.DiscardReason;
import io.restante.mailbox.EnvelopeOutcome;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/**
 * What the columns of a tombstone say about the end of its envelope. Reports and look-ups both read
 * them here, so they agree.
 *
 * @param outcome null if the envelope was not marked
 * @param reason null unless the outcome is DISCARDED
 * @param time when the envelope ended
 */
public record StoredOutcome(EnvelopeOutcome outcome, DiscardReason reason, Instant time) {

  /** The code of an outcome is its place in this list, from 1. */
  private static final List<EnvelopeOutcome> CODES =
      List.of(
          EnvelopeOutcome.ACKNOWLEDGED,
          EnvelopeOutcome.DISCARDED,
          EnvelopeOutcome.REPLACED,
          EnvelopeOutcome.EXPIRED);

  /** Reads the columns {@code outcome}, {@code discard_reason} and the two times. */
  public static StoredOutcome of(
      Integer code, Integer reason, Instant expiresAt, Instant finalizedAt) {
    EnvelopeOutcome outcome = code == null ? null : CODES.get(code - 1);
    // An envelope is removed after its expiry, but a retention change removes it before.
    boolean endedAtExpiry = outcome == EnvelopeOutcome.EXPIRED && expiresAt.isBefore(finalizedAt);
    return new StoredOutcome(
        outcome,
        outcome == EnvelopeOutcome.DISCARDED ? reasonOf(reason) : null,
        endedAtExpiry ? expiresAt : finalizedAt);
  }

  static int codeOf(EnvelopeOutcome outcome) {
    return CODES.indexOf(outcome) + 1;
  }

  private static DiscardReason reasonOf(int code) {
    return Stream.of(DiscardReason.values())
        .filter(reason -> reason.code() == code)
        .findAny()
        .orElseThrow();
  }
}
