package io.restante.mailbox.service;

import io.restante.engine.outbox.DueOutboxEvent;
import io.restante.engine.outbox.OutboxEventType;
import io.restante.engine.outbox.OutboxIntent;
import io.restante.mailbox.store.EnvelopeDraft;
import io.restante.mailbox.store.Identity;
import io.restante.mailbox.store.Mailbox;
import io.restante.mailbox.store.MailboxNames;
import jakarta.json.JsonObject;
import jakarta.json.JsonReader;
import jakarta.json.spi.JsonProvider;
import java.io.StringReader;
import java.time.Instant;

/**
 * An acknowledgement as an event of the outbox. It notifies the sender of an envelope that the
 * envelope was finalized, but not whether it was committed or discarded.
 *
 * @param target the id of the mailbox that receives the acknowledgement
 * @param acknowledger the sender of the acknowledgement: see {@link Mailbox#acknowledgerTo}
 */
record AcknowledgementOutboxEvent(long target, String acknowledger, String messageId) {
  private static final String ACKNOWLEDGER = "acknowledger";
  private static final String MESSAGE_ID = "messageId";

  /** The static methods of {@code Json} would search for the provider in each call. */
  private static final JsonProvider JSON = JsonProvider.provider();

  static AcknowledgementOutboxEvent from(DueOutboxEvent event) {
    try (JsonReader reader = JSON.createReader(new StringReader(event.detail()))) {
      JsonObject detail = reader.readObject();
      return new AcknowledgementOutboxEvent(
          event.subjectId(), detail.getString(ACKNOWLEDGER), detail.getString(MESSAGE_ID));
    }
  }

  OutboxIntent intent(Instant now) {
    JsonObject detail =
        JSON.createObjectBuilder()
            .add(ACKNOWLEDGER, acknowledger)
            .add(MESSAGE_ID, messageId)
            .build();
    return OutboxIntent.of(
        OutboxEventType.ACKNOWLEDGEMENT, MailboxNames.SUBJECT_TYPE, target, detail.toString(), now);
  }

  Identity identity() {
    return new Identity(target, acknowledger, messageId);
  }

  EnvelopeDraft draft() {
    return EnvelopeDraft.acknowledgement(acknowledger, messageId);
  }
}
