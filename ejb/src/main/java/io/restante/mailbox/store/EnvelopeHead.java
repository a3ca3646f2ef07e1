package io.restante.mailbox.store;

import io.restante.mailbox.EnvelopeKind;
import jakarta.json.stream.JsonGenerator;
import java.time.Instant;
import java.util.Optional;

/**
 * An envelope without its body. It has all that commands need for their decisions.
 *
 * @param digest the digest of the submitted body
 * @param bodyBytes the size of the submitted body
 * @param encryptionKey the id of the key of its body, or null if the body is not encrypted
 * @param acknowledgeTo the id of the mailbox that receives the acknowledgement, or null
 * @param tracking null if the sender cannot learn the outcome
 * @param stateVisible whether the mailbox sent acknowledgements at the submit. Null if an earlier
 *     release has stored the envelope
 * @param waitingSince when the first of the envelopes was accepted that this one has replaced, or
 *     null
 */
public record EnvelopeHead(
    long mailboxId,
    long sequence,
    String sender,
    String messageId,
    EnvelopeKind kind,
    byte[] digest,
    int bodyBytes,
    int protocolVersion,
    String contentType,
    Instant acceptedAt,
    Instant expiresAt,
    Long encryptionKey,
    Long acknowledgeTo,
    OutcomeTracking tracking,
    Boolean stateVisible,
    Instant waitingSince) {
  public Identity identity() {
    return new Identity(mailboxId, sender, messageId);
  }

  public boolean outcomeVisible() {
    return tracking != null;
  }

  /** Returns the id of the queue that gets the report, or null. */
  public Long reportTo() {
    return tracking == null ? null : tracking.reportTo();
  }

  public Optional<ReplaceKey> replaceKey() {
    return ReplaceKey.of(mailboxId, sender, tracking);
  }

  void writeKeyTo(JsonGenerator json) {
    json.writeStartArray().write(mailboxId).write(sequence).writeEnd();
  }

  boolean isEncrypted() {
    return encryptionKey != null;
  }

  /** Returns true from the expiry time on. */
  public boolean isExpired(Instant now) {
    return expiresAt != null && !expiresAt.isAfter(now);
  }
}
