package io.restante.client.session.store;

import java.time.InstantSource;
import java.util.Optional;
import java.util.UUID;

/** The messages that wait for an {@code ACK} envelope, with the ids of all their envelopes. */
public final class SentMessages extends MessageTable {
  /** The identity of a sent message. */
  public record Identity(String peer, UUID id) {}

  SentMessages(StoreConnection sql, RowCipher cipher, InstantSource clock) {
    super("sent_message", sql, cipher, clock);
  }

  public void addEnvelope(long sequence, String messageId) {
    sql.update(
        "INSERT INTO sent_envelope (message_id, sequence) VALUES (?, ?)", messageId, sequence);
  }

  public Optional<Identity> ofEnvelope(String messageId) {
    return sql.find(
        "SELECT peer, id FROM sent_envelope JOIN sent_message USING (sequence) WHERE message_id = ?",
        row -> new Identity(row.getString(1), UUID.fromString(row.getString(2))),
        messageId);
  }

  /** Deletes a message with its envelopes. Returns false if it was not pending. */
  public boolean delete(UUID id) {
    return sql.update("DELETE FROM sent_message WHERE id = ?", id) > 0;
  }
}
