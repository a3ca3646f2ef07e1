package io.restante.mailbox.service;

import io.restante.engine.outbox.DueOutboxEvent;
import io.restante.engine.outbox.OutboxEventType;
import io.restante.engine.outbox.OutboxIntent;
import io.restante.mailbox.DiscardReason;
import io.restante.mailbox.EnvelopeOutcome;
import io.restante.mailbox.OutcomeReport;
import io.restante.mailbox.store.MailboxNames;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import jakarta.json.JsonReader;
import jakarta.json.spi.JsonProvider;
import java.io.StringReader;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.util.Locale;

/**
 * The report of an outcome as an event of the outbox. The event has the whole report, so it does
 * not depend on the mailbox or the tombstone. Its subject is the mailbox, so an erasure finds it.
 *
 * @param queueId the id of the queue that gets the report
 * @param senderPrincipalId the sender of the envelope, who needs {@code queue:enqueue}
 * @param mailboxId the id of the mailbox that had the envelope
 */
public record ReportOutboxEvent(
    long queueId, String senderPrincipalId, long mailboxId, OutcomeReport report) {
  /** The field of the stored detail that has the id of the queue. */
  public static final String QUEUE_ID = "queueId";

  private static final String SENDER = "sender";
  private static final String MAILBOX = "mailbox";
  private static final String MESSAGE_ID = "messageId";
  private static final String OUTCOME = "outcome";
  private static final String REASON = "reason";
  private static final String TIME = "time";

  /** The format of REST. {@link Instant#toString} would omit the fraction at a full second. */
  private static final DateTimeFormatter MILLISECONDS =
      new DateTimeFormatterBuilder().appendInstant(3).toFormatter(Locale.ROOT);

  /** The static methods of {@code Json} would search for the provider in each call. */
  private static final JsonProvider JSON = JsonProvider.provider();

  /** Reads the detail that {@link #intent} has written. */
  public static ReportOutboxEvent from(DueOutboxEvent event) {
    try (JsonReader reader = JSON.createReader(new StringReader(event.detail()))) {
      JsonObject detail = reader.readObject();
      return new ReportOutboxEvent(
          detail.getJsonNumber(QUEUE_ID).longValueExact(),
          detail.getString(SENDER),
          event.subjectId(),
          new OutcomeReport(
              detail.getString(MAILBOX),
              detail.getString(MESSAGE_ID),
              EnvelopeOutcome.valueOf(detail.getString(OUTCOME)),
              detail.containsKey(REASON) ? DiscardReason.valueOf(detail.getString(REASON)) : null,
              Instant.parse(detail.getString(TIME))));
    }
  }

  /** Returns the intent for the transaction that gives the envelope its outcome. */
  public OutboxIntent intent(Instant now) {
    JsonObject detail = fields().add(QUEUE_ID, queueId).add(SENDER, senderPrincipalId).build();
    return OutboxIntent.of(
        OutboxEventType.REPORT, MailboxNames.SUBJECT_TYPE, mailboxId, detail.toString(), now);
  }

  /** Returns the payload of the message: the report in the form that JSON-B reads. */
  public String payload() {
    return fields().build().toString();
  }

  private JsonObjectBuilder fields() {
    JsonObjectBuilder fields =
        JSON.createObjectBuilder()
            .add(MAILBOX, report.mailbox())
            .add(MESSAGE_ID, report.messageId())
            .add(OUTCOME, report.outcome().name());
    if (report.reason() != null) {
      fields.add(REASON, report.reason().name());
    }
    return fields.add(TIME, MILLISECONDS.format(report.time()));
  }
}
