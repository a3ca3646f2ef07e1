package io.restante.mailbox.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.engine.outbox.DueOutboxEvent;
import io.restante.engine.outbox.OutboxEventType;
import io.restante.engine.outbox.OutboxIntent;
import io.restante.mailbox.DiscardReason;
import io.restante.mailbox.EnvelopeOutcome;
import io.restante.mailbox.OutcomeReport;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class ReportOutboxEventTest {
  private static final Instant TIME = Instant.parse("2027-01-06T08:15:30.123Z");

  @Test
  void storedDetailBecomesAPayloadWithoutInternalIds() {
    String payload =
        "{\"mailbox\":\"d-17\",\"messageId\":\"4711\",\"outcome\":\"EXPIRED\","
            + "\"time\":\"2027-01-06T08:15:30.123Z\"}";
    String detail = payload.replace("}", ",\"queueId\":3,\"sender\":\"p\"}");

    ReportOutboxEvent event =
        ReportOutboxEvent.from(new DueOutboxEvent(1, OutboxEventType.REPORT, 5, detail));

    assertThat(event)
        .isEqualTo(
            new ReportOutboxEvent(
                3, "p", 5, new OutcomeReport("d-17", "4711", EnvelopeOutcome.EXPIRED, null, TIME)));
    assertThat(event.payload()).isEqualTo(payload);
  }

  @Test
  void longestReportFitsItsColumnAndIsReadAgain() {
    OutcomeReport report =
        new OutcomeReport(
            "m".repeat(128),
            "\"\\".repeat(64),
            EnvelopeOutcome.DISCARDED,
            DiscardReason.INVALID_APPLICATION_STATE,
            TIME);
    ReportOutboxEvent event = new ReportOutboxEvent(Long.MAX_VALUE, "p".repeat(128), 5, report);

    OutboxIntent intent = event.intent(TIME);

    assertThat(intent.detail()).hasSizeLessThanOrEqualTo(1_024);
    assertThat(
            ReportOutboxEvent.from(
                new DueOutboxEvent(1, intent.type(), intent.subjectId(), intent.detail())))
        .isEqualTo(event);
  }

  @Test
  void timeHasMillisecondsAlsoAtAFullSecond() {
    Instant time = Instant.parse("2027-01-06T08:15:13Z");
    OutcomeReport report = new OutcomeReport("d", "m", EnvelopeOutcome.EXPIRED, null, time);

    assertThat(new ReportOutboxEvent(3, "p", 5, report).payload())
        .contains("\"2027-01-06T08:15:13.000Z\"");
  }
}
