package io.restante.client.session.store;

import io.restante.mailbox.EnvelopeIdentity;
import io.restante.mailbox.PendingEnvelope;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * The outcome of each envelope that was read. After a restore, the server returns such envelopes
 * again, and gives their sequences to new ones. So a position cannot tell what the client has read.
 */
public final class EnvelopeOutcomes {
  /** What the client does with an envelope if the server still has it. */
  public enum Outcome {
    /** Leaves it, because it was rejected, or is the newest copy of an undecided message. */
    KEPT,
    /** Acknowledges it silently, because a newer copy has arrived before the decision. */
    SUPERSEDED,
    /** Acknowledges it, because its message is decided. */
    FINALIZED
  }

  /**
   * @param digest null for an envelope that an earlier client has read
   */
  private record StoredOutcome(Outcome outcome, byte[] digest) {}

  private static final String IDENTITY = " WHERE sender = ? AND message_id = ?";

  private static final String PRUNABLE =
      """
       FROM envelope_outcome AS o WHERE changed_at <= ? AND is_due = 0 AND NOT EXISTS (
        SELECT 1 FROM received_envelope e WHERE e.sender = o.sender AND e.message_id = o.message_id)
      """;

  private final StoreConnection sql;
  private final StoreState state;
  private final InstantSource clock;

  EnvelopeOutcomes(StoreConnection sql, StoreState state, InstantSource clock) {
    this.sql = sql;
    this.state = state;
    this.clock = clock;
  }

  /**
   * Returns nothing for a new envelope. The digest tells a repeated submit from a new envelope with
   * the id of an expired one.
   */
  public Optional<Outcome> of(PendingEnvelope envelope) {
    return sql.find(
            "SELECT outcome, digest FROM envelope_outcome" + IDENTITY,
            row -> new StoredOutcome(Outcome.valueOf(row.getString(1)), row.getBytes(2)),
            envelope.sender(),
            envelope.messageId())
        .filter(
            stored -> stored.digest() == null || Arrays.equals(stored.digest(), digest(envelope)))
        .map(StoredOutcome::outcome)
        .or(() -> Optional.of(Outcome.KEPT).filter(kept -> state.mayBeUnrecorded(envelope)));
  }

  /** Records a new envelope, which stays at the server for now. */
  public void add(PendingEnvelope envelope) {
    sql.update(
        """
        REPLACE INTO envelope_outcome (sender, message_id, digest, sequence, accepted_at, outcome, changed_at)
        VALUES (?, ?, ?, ?, ?, 'KEPT', ?)
        """,
        envelope.sender(),
        envelope.messageId(),
        digest(envelope),
        envelope.sequence(),
        envelope.acceptedAt().toEpochMilli(),
        clock.millis());
  }

  /** Makes the other envelopes of a pending message due for their silent acknowledgement. */
  public void supersede(long messageSequence, EnvelopeIdentity newest) {
    sql.update(
        """
        UPDATE envelope_outcome SET outcome = 'SUPERSEDED', is_due = 1, changed_at = ?
        WHERE is_due = 0 AND (sender, message_id) IN (
          SELECT sender, message_id FROM received_envelope WHERE sequence = ? AND message_id <> ?)
        """,
        clock.millis(),
        messageSequence,
        newest.messageId());
  }

  /** Returns superseded envelopes that the server may still have. */
  public List<EnvelopeIdentity> due(int limit) {
    return sql.list(
        "SELECT sender, message_id FROM envelope_outcome WHERE is_due = 1 ORDER BY sequence LIMIT ?",
        row -> new EnvelopeIdentity(row.getString(1), row.getString(2)),
        limit);
  }

  public void setDue(EnvelopeIdentity superseded, boolean isDue) {
    sql.update(
        "UPDATE envelope_outcome SET is_due = ?" + IDENTITY,
        isDue ? 1 : 0,
        superseded.sender(),
        superseded.messageId());
  }

  /** Records that the server has answered the acknowledgement of an envelope. */
  public void setFinalized(EnvelopeIdentity envelope) {
    sql.update(
        "UPDATE envelope_outcome SET outcome = 'FINALIZED', is_due = 0, changed_at = ?" + IDENTITY,
        clock.millis(),
        envelope.sender(),
        envelope.messageId());
  }

  /** Forgets old outcomes. If the server returns such an envelope, it stays there. */
  public void prune(Duration maxAge) {
    long cutoff = FinalizedMessages.cutoff(clock, maxAge);
    state.raiseUnrecorded(
        sql.number("SELECT max(sequence)" + PRUNABLE, cutoff),
        sql.number("SELECT max(accepted_at)" + PRUNABLE, cutoff));
    sql.update("DELETE" + PRUNABLE, cutoff);
  }

  /**
   * Takes over from an earlier client. Below its position, a rejected envelope looks like an
   * acknowledged one, so only those that it still has a row for get an outcome.
   */
  void adoptUnrecorded() {
    if (!state.hasUnrecordedPosition()) {
      return;
    }
    state.raiseUnrecorded(state.position(), clock.millis());
    state.moveTo(state.position());
    sql.update(
        """
        INSERT OR IGNORE INTO envelope_outcome (sender, message_id, sequence, accepted_at, outcome, changed_at)
        SELECT sender, message_id, 0, 0, 'KEPT', ? FROM received_envelope
        """,
        clock.millis());
  }

  private static byte[] digest(PendingEnvelope envelope) {
    return Tombstone.sha256(Objects.requireNonNullElse(envelope.body(), new byte[0]));
  }
}
