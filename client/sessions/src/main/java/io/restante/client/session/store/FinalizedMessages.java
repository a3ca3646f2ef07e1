package io.restante.client.session.store;

import io.restante.mailbox.DiscardReason;
import io.restante.mailbox.EnvelopeIdentity;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.UUID;

/** The table of tombstones. Its primary key refuses a second decision on a message. */
public final class FinalizedMessages {
  private static final int COMMITTED = 0;
  private static final int DISCARDED = 1;

  private final StoreConnection sql;
  private final RowCipher cipher;
  private final InstantSource clock;

  FinalizedMessages(StoreConnection sql, RowCipher cipher, InstantSource clock) {
    this.sql = sql;
    this.cipher = cipher;
    this.clock = clock;
  }

  public void add(String sender, UUID id, Tombstone tombstone) {
    sql.update(
        """
        INSERT INTO finalized_message (peer, id, finalization, reason, finalized_at, last_envelope, content)
        VALUES (?, ?, ?, ?, ?, ?, ?)
        """,
        sender,
        id,
        tombstone.isDiscarded() ? DISCARDED : COMMITTED,
        tombstone.isDiscarded() ? tombstone.reason().code() : null,
        clock.millis(),
        tombstone.envelope().messageId(),
        cipher.encrypt("finalized_message/" + sender + '/' + id, tombstone.digest()));
  }

  public Optional<Tombstone> find(String sender, UUID id) {
    return sql.find(
        "SELECT * FROM finalized_message WHERE peer = ? AND id = ?",
        row ->
            new Tombstone(
                reason(row),
                cipher.decrypt(row),
                new EnvelopeIdentity(sender, row.getString("last_envelope"))),
        sender,
        id);
  }

  /** Deletes the tombstones that have at least this age, rounded up to milliseconds. */
  public int prune(Duration maxAge) {
    return sql.update(
        "DELETE FROM finalized_message WHERE finalized_at <= ?", cutoff(clock, maxAge));
  }

  /** Returns the latest time, in milliseconds, that has at least this age. */
  static long cutoff(InstantSource clock, Duration maxAge) {
    if (maxAge.isNegative()) {
      throw new IllegalArgumentException("maxAge must not be negative.");
    }
    return clock.millis() - maxAge.plusMillis(1).minusNanos(1).toMillis();
  }

  private static DiscardReason reason(ResultSet row) throws SQLException {
    long finalization = row.getLong("finalization");
    if (finalization == COMMITTED && row.getObject("reason") == null) {
      return null;
    }
    for (DiscardReason reason : DiscardReason.values()) {
      if (finalization == DISCARDED && reason.code() == row.getLong("reason")) {
        return reason;
      }
    }
    throw StoreException.damaged(row.getString("name"), "has an unknown outcome");
  }
}
