package io.restante.client.session;

import io.restante.client.session.store.MessageRow;
import java.time.Instant;
import java.util.UUID;

/** A message that its recipient has not finalized, as far as this client knows. */
public record SentMessage(long sequence, String peer, UUID id, Instant storedAt, byte[] plaintext) {
  static SentMessage of(MessageRow row) {
    return new SentMessage(row.sequence(), row.peer(), row.id(), row.storedAt(), row.plaintext());
  }
}
