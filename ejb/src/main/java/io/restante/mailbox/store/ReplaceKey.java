package io.restante.mailbox.store;

import jakarta.json.stream.JsonGenerator;
import java.util.Optional;

/** The key of a replaceable envelope. At most one pending or quarantined envelope has it. */
public record ReplaceKey(long mailboxId, String sender, String text) {

  /** Returns the key of an envelope, if it is marked and has one. */
  static Optional<ReplaceKey> of(long mailboxId, String sender, OutcomeTracking tracking) {
    return Optional.ofNullable(tracking)
        .map(OutcomeTracking::replaceKey)
        .map(text -> new ReplaceKey(mailboxId, sender, text));
  }

  void writeTo(JsonGenerator json) {
    json.writeStartArray().write(mailboxId).write(sender).write(text).writeEnd();
  }
}
