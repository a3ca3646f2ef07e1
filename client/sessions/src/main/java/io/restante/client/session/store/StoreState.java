package io.restante.client.session.store;

import io.restante.client.session.key.RotationPhase;
import io.restante.error.ErrorCode;
import io.restante.mailbox.MailboxAddress;
import io.restante.mailbox.PendingEnvelope;

/** The one row of {@code store_state}. */
public final class StoreState {
  private final StoreConnection sql;

  StoreState(StoreConnection sql) {
    this.sql = sql;
  }

  /** Binds a new store to the mailbox. Its sessions and outcomes belong to one principal. */
  public void requireOwner(MailboxAddress mailbox) {
    String name = mailbox.domain() + '/' + mailbox.mailbox();
    if (sql.update(
            "UPDATE store_state SET mailbox = ?1 WHERE mailbox IS NULL OR mailbox = ?1", name)
        == 0) {
      throw new StoreException(
          ErrorCode.CONFLICT,
          "The store does not belong to the mailbox "
              + name
              + ". Use one store for each principal.");
    }
  }

  /** Returns the highest sequence that the client has read. An earlier client continues there. */
  public long position() {
    return sql.number("SELECT position FROM store_state");
  }

  /** Raises the position. */
  public void moveTo(long position) {
    sql.update(
        "UPDATE store_state SET position = max(position, ?1), recorded_position = max(position, ?1)",
        position);
  }

  /** Returns true if an earlier client has read envelopes since this one has last run. */
  boolean hasUnrecordedPosition() {
    return sql.number("SELECT position <> recorded_position FROM store_state") > 0;
  }

  /** Notes that envelopes up to this sequence and time may have been read without an outcome. */
  void raiseUnrecorded(long sequence, long acceptedMillis) {
    sql.update(
        """
        UPDATE store_state SET unrecorded_sequence = max(unrecorded_sequence, ?),
          unrecorded_accepted_at = max(unrecorded_accepted_at, ?)
        """,
        sequence,
        acceptedMillis);
  }

  /** Checks the time too, because a restored server gives old sequences to new envelopes. */
  boolean mayBeUnrecorded(PendingEnvelope envelope) {
    return sql.number(
            "SELECT unrecorded_sequence >= ? AND unrecorded_accepted_at >= ? FROM store_state",
            envelope.sequence(),
            envelope.acceptedAt().toEpochMilli())
        > 0;
  }

  /** Returns the highest sequence that a message has ever had. */
  public long lastSequence() {
    return sql.number("SELECT last_sequence FROM store_state");
  }

  long takeSequence() {
    sql.update("UPDATE store_state SET last_sequence = last_sequence + 1");
    return lastSequence();
  }

  public RotationPhase phase() {
    return sql.find("SELECT phase FROM store_state", row -> RotationPhase.valueOf(row.getString(1)))
        .orElseThrow();
  }

  RotationPhase enter(RotationPhase phase) {
    sql.update("UPDATE store_state SET phase = ?", phase.name());
    return phase;
  }

  /** Returns the number of the key that encrypts, or 0 in a new store. */
  int currentKey() {
    return Math.toIntExact(sql.number("SELECT current_key FROM store_state"));
  }

  /** Returns a ciphertext of the current key. */
  byte[] keyCheck() {
    return sql.find("SELECT key_check FROM store_state", row -> row.getBytes(1)).orElseThrow();
  }

  void useKey(int number, byte[] check) {
    sql.update("UPDATE store_state SET current_key = ?, key_check = ?", number, check);
  }
}
