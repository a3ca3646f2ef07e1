package io.restante.test.mailbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.restante.test.encryption.StoredBodies;
import io.restante.test.fixture.TestDomain;
import io.restante.test.fixture.TestPrincipal;
import io.restante.test.harness.Reply;
import io.restante.test.harness.TestServer;
import io.restante.test.queue.RestQueue;
import io.restante.test.request.Rows;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code acknowledgements: OUTCOME} marks the envelopes that are submitted afterwards. */
class MarkedEnvelopeIT {

  private static final byte[] BODY = {1, 2, 3};
  private static final Map<String, ?> OUTCOME = Map.of("acknowledgements", "OUTCOME");

  private final TestDomain domain = TestDomain.newDomain();
  private final TestPrincipal sender =
      domain.principal(
          domain.grant("mailbox:submit", "mailboxes/*"), domain.grant("queue:enqueue", "queues/*"));
  private final RestMailbox mailbox = domain.mailbox(OUTCOME);

  @AfterEach
  void resetClock() {
    TestServer.resetClock();
  }

  @Test
  void onlyEnvelopesAfterTheChangeAreMarkedAndKeepAnOutcome() {
    RestMailbox changing = domain.mailbox();
    changing.as(sender).submit("before").expect(201);
    changing.put(OUTCOME).expect(200);
    changing.as(sender).submit("marked").expect(201);
    changing.put(Map.of("acknowledgements", "NONE")).expect(200);
    changing.as(sender).submit("after").expect(201);

    assertThat(changing.pullAll(10))
        .extracting(envelope -> envelope.has("outcomeVisible"))
        .containsExactly(false, true, false);
    changing.acknowledge(sender.id(), "before", "marked", "after");
    assertThat(
            Rows.texts(
                "SELECT message_id FROM tombstone WHERE sender = ? AND outcome IS NOT NULL",
                sender.id()))
        .containsExactly("marked");
    assertThat(changing.as(sender).submit("before").expect(200).json().has("state")).isFalse();
    assertThat(changing.as(sender).submit("after").expect(200).json().has("state")).isFalse();
    assertThat(changing.as(sender).submit("marked").expect(200).text("state"))
        .isEqualTo("FINALIZED");
  }

  @ParameterizedTest
  @CsvSource({
    "NONE, OUTCOME, '', ''",
    "NONE, FINALIZED, '', ''",
    "FINALIZED, NONE, FINALIZED, PENDING"
  })
  void stateOfADuplicateFollowsTheSettingAtItsFirstSubmit(
      String first, String later, String ofRead, String ofUnread) {
    RestMailbox changing = domain.mailbox(Map.of("acknowledgements", first));
    changing.as(sender).submitAll(List.of("read", "unread"));
    changing.acknowledge(sender.id(), "read");

    changing.put(Map.of("acknowledgements", later)).expect(200);

    assertThat(changing.as(sender).submit("read").expect(200).json().path("state").asText())
        .isEqualTo(ofRead);
    assertThat(changing.as(sender).submit("unread").expect(200).json().path("state").asText())
        .isEqualTo(ofUnread);
  }

  @Test
  void duplicateIsRecognizedAlthoughItsEnvelopeWouldNowBeRefused() {
    RestQueue reports = RestQueue.in(domain, Map.of());
    Map<String, ?> fields = Map.of("reportTo", reports.name(), "replaceKey", "job");
    mailbox.as(sender).submit("m", BODY, fields).expect(201);

    mailbox.put(Map.of("acknowledgements", "NONE", "maxEnvelopeBytes", 1)).expect(200);
    mailbox.as(sender).submit("m", BODY, fields).expect(200);
    assertThat(mailbox.as(sender).submit("new", BODY, fields).code())
        .isEqualTo("ENVELOPE_TOO_LARGE");

    reports.delete(false).expect(204);
    mailbox.as(sender).submit("m", BODY, fields).expect(200);
    assertThat(mailbox.as(sender).submit("new", BODY, fields).expect(400).text("detail"))
        .startsWith("reportTo");
  }

  @Test
  void reportNeedsOutcomeAndAQueueOfTheSender() {
    RestQueue queue = RestQueue.in(domain, Map.of());
    Map<String, ?> report = Map.of("reportTo", queue.name());

    Reply forbidden = mailbox.as(domain.sender()).submit("m", BODY, report).expect(400);
    Reply missing = mailbox.as(sender).submit("m", BODY, Map.of("reportTo", "none")).expect(400);
    Reply unmarked =
        domain
            .mailbox(Map.of("acknowledgements", "FINALIZED"))
            .as(sender)
            .submit("m", BODY, report);

    assertThat(forbidden.text("detail")).contains("reportTo").isEqualTo(missing.text("detail"));
    assertThat(unmarked.code()).isEqualTo("UNSUPPORTED_CAPABILITY");
    assertThat(mailbox.pendingIds()).isEmpty();
  }

  @Test
  void reportAndReplacementExcludeAnAcknowledgementEnvelope() {
    for (String field : List.of("reportTo", "replaceKey")) {
      Reply refusal =
          mailbox.submit("m", BODY, Map.of(field, "x", "acknowledgeTo", mailbox.name()));

      assertThat(refusal.expect(400).text("detail")).contains("acknowledgeTo", field);
    }
  }

  @Test
  void onlyAnEnvelopeWithAReportLeavesATombstoneWhenItExpires() {
    Map<String, ?> report = reportAfterAMinute(RestQueue.in(domain, Map.of()));
    JsonNode first = mailbox.as(sender).submit("job", BODY, report).expect(201).json();
    mailbox.as(sender).submit("plain", BODY, Map.of("ttlSeconds", 60)).expect(201);
    TestServer.advanceClock(Duration.ofSeconds(61));

    assertThat(mailbox.acknowledge(sender.id(), "job", "plain")).containsOnly("NOT_FOUND");
    mailbox.discard(sender.id(), "job", "OTHER").expect(404);
    JsonNode retry = mailbox.as(sender).submit("job", BODY, report).expect(200).json();

    assertThat(retry.path("state").asText()).isEqualTo("EXPIRED");
    assertThat(retry.path("expiresAt")).isEqualTo(first.path("expiresAt"));
    assertThat(MailboxRows.of(mailbox).requireTrueCounters().tombstones()).isOne();
    assertThat(mailbox.counter("expiredCount")).isEqualTo(2);
  }

  @Test
  @Tag("slow")
  void quarantinedEnvelopeIsReportedWhenItIsDeletedOrExpires() {
    RestQueue queue = RestQueue.in(domain, Map.of());
    Map<String, ?> report = reportAfterAMinute(queue);
    for (String id : List.of("dropped", "expired")) {
      mailbox.as(sender).submit(id, BODY, report).expect(201);
    }
    for (long sequence = 1; sequence <= 2; sequence++) {
      StoredBodies.of(mailbox).flip(sequence, 20);
      mailbox.quarantine(sequence).expect(200);
    }

    mailbox.drop(1).expect(204);
    TestServer.advanceClock(Duration.ofSeconds(61));

    await().atMost(Duration.ofSeconds(30)).until(() -> queue.counter("storedMessages") == 2);
    assertThat(
            queue.receive(Map.of("maxMessages", 10)).expect(200).json().findValuesAsText("outcome"))
        .containsExactlyInAnyOrder("DISCARDED", "EXPIRED");
    assertThat(mailbox.as(sender).submit("expired", BODY, report).expect(200).text("state"))
        .isEqualTo("EXPIRED");
    assertThat(mailbox.counter("quarantinedCount")).isZero();
    mailbox.requireConsistent();
  }

  private static Map<String, ?> reportAfterAMinute(RestQueue queue) {
    return Map.of("reportTo", queue.name(), "ttlSeconds", 60);
  }
}
