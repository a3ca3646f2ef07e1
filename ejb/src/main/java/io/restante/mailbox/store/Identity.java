package io.restante.mailbox.store;

import io.restante.mailbox.EnvelopeIdentity;
import jakarta.json.stream.JsonGenerator;
import jakarta.persistence.Column;
import jakarta.persistence.Embeddable;
import java.io.Serializable;

/**
 * The deduplication key of an envelope and of its tombstone: mailbox, sender and message id. It is
 * unique in the database.
 */
@Embeddable
public record Identity(
    @Column(name = "mailbox_id") long mailboxId,
    @Column(name = "sender") String sender,
    @Column(name = "message_id") String messageId)
    implements Serializable {
  /** The columns of {@code JSON_TABLE} for {@link #writeTo}. A caller may name a longer sender. */
  static final String JSON_COLUMNS =
      """
      mailbox_id BIGINT PATH '$[0]',
        sender VARCHAR(128) CHARACTER SET ascii COLLATE ascii_nopad_bin PATH '$[1]',
        message_id VARCHAR(128) CHARACTER SET ascii COLLATE ascii_nopad_bin PATH '$[2]'\
      """;

  public static Identity of(long mailboxId, EnvelopeIdentity identity) {
    return new Identity(mailboxId, identity.sender(), identity.messageId());
  }

  /** Returns the identity within its mailbox as one text. No sender has a space. */
  public String inMailbox() {
    return sender + ' ' + messageId;
  }

  void writeTo(JsonGenerator json) {
    writeValuesTo(json.writeStartArray()).writeEnd();
  }

  JsonGenerator writeValuesTo(JsonGenerator json) {
    return json.write(mailboxId).write(sender).write(messageId);
  }
}
