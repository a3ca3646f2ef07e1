package io.restante.client.session.store;

import io.restante.mailbox.EnvelopeIdentity;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;

/** The envelopes whose acknowledgement the server has not confirmed. */
public final class ReceivedEnvelopes {
  private final StoreConnection sql;

  ReceivedEnvelopes(StoreConnection sql) {
    this.sql = sql;
  }

  /** Adds an envelope that waits for the decision on a pending message. */
  public void addWaiting(EnvelopeIdentity envelope, long sequence) {
    put(envelope, sequence);
  }

  /** Adds an envelope that can be acknowledged now. */
  public void addDue(EnvelopeIdentity envelope) {
    put(envelope, null);
  }

  /** Returns the newest envelope of a pending message. */
  public EnvelopeIdentity lastOf(long sequence) {
    return sql.find(
            "SELECT * FROM received_envelope WHERE sequence = ? ORDER BY rowid DESC LIMIT 1",
            ReceivedEnvelopes::read,
            sequence)
        .orElseThrow();
  }

  public List<EnvelopeIdentity> due(int limit) {
    return sql.list(
        "SELECT * FROM received_envelope WHERE sequence IS NULL ORDER BY rowid LIMIT ?",
        ReceivedEnvelopes::read,
        limit);
  }

  /** Deletes envelopes that were due, and returns their number. */
  public int delete(List<EnvelopeIdentity> envelopes) {
    int deleted = 0;
    for (EnvelopeIdentity envelope : envelopes) {
      deleted +=
          sql.update(
              "DELETE FROM received_envelope WHERE sender = ? AND message_id = ? AND sequence IS NULL",
              envelope.sender(),
              envelope.messageId());
    }
    return deleted;
  }

  /** Deletes an envelope of a pending message, unless it is the newest one. */
  public void deleteSuperseded(EnvelopeIdentity envelope) {
    sql.update(
        """
        DELETE FROM received_envelope AS e WHERE sender = ? AND message_id = ? AND EXISTS (
          SELECT 1 FROM received_envelope n WHERE n.sequence = e.sequence AND n.rowid > e.rowid)
        """,
        envelope.sender(),
        envelope.messageId());
  }

  private void put(EnvelopeIdentity envelope, Long sequence) {
    sql.update(
        "INSERT INTO received_envelope (sender, message_id, sequence) VALUES (?, ?, ?)",
        envelope.sender(),
        envelope.messageId(),
        sequence);
  }

  private static EnvelopeIdentity read(ResultSet row) throws SQLException {
    return new EnvelopeIdentity(row.getString("sender"), row.getString("message_id"));
  }
}
