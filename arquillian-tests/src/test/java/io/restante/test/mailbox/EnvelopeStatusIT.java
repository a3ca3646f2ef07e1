package io.restante.test.mailbox;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.restante.test.encryption.StoredBodies;
import io.restante.test.fixture.TestDomain;
import io.restante.test.fixture.TestPrincipal;
import io.restante.test.harness.Reply;
import io.restante.test.harness.TestServer;
import io.restante.test.request.Refusals;
import io.restante.test.request.Rows;
import io.restante.test.start.Timers;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The look-up of one envelope, and what it hides from senders. */
class EnvelopeStatusIT {
  private static final Map<String, String> OUTCOME = Map.of("acknowledgements", "OUTCOME");
  private static final String EXPIRY_TASK = "expire envelopes";
  private static final byte[] BODY = {1, 2, 3};

  private final TestDomain domain = TestDomain.newDomain();
  private final TestPrincipal sender = domain.principalWith("mailbox:submit", "queue:enqueue");
  private final RestMailbox mailbox = domain.mailbox(OUTCOME);
  private final RestMailbox own = mailbox.as(sender);

  @AfterEach
  void resetClock() {
    TestServer.resetClock();
  }

  @Test
  void senderSeesTheOutcomesOfItsMarkedEnvelopes() {
    own.submitAll(List.of("taken", "refused"));
    own.submit("old", BODY, Map.of("replaceKey", "job")).expect(201);
    Reply receipt = own.submit("new", BODY, Map.of("replaceKey", "job")).expect(201);
    mailbox.acknowledge(sender.id(), "taken");
    mailbox.discard(sender.id(), "refused", "USER_REJECTED").expect(200);

    assertThat(summary(own.status("taken"))).isEqualTo("FINALIZED true ACKNOWLEDGED");
    assertThat(summary(own.status("refused"))).isEqualTo("FINALIZED true DISCARDED USER_REJECTED");
    assertThat(summary(own.status("old"))).isEqualTo("FINALIZED true REPLACED");
    assertThat(own.status("taken").json().has("finalizedAt")).isTrue();
    Reply pending = own.status("new", sender.id().toUpperCase(Locale.ROOT));
    assertThat(summary(pending)).isEqualTo("PENDING true");
    assertThat(pending.json().has("finalizedAt")).isFalse();
    assertThat(pending.text("sender")).isEqualTo(sender.id());
    for (String field : List.of("messageId", "acceptedAt", "expiresAt")) {
      assertThat(pending.text(field)).isEqualTo(receipt.text(field));
    }
  }

  @Test
  void onlyAnInspectorFindsUnmarkedEnvelopesAndGetsNoOutcome() {
    mailbox.put(Map.of("acknowledgements", "FINALIZED")).expect(200);
    own.submitAll(List.of("damaged", "waits", "taken", "refused"));
    mailbox.put(OUTCOME).expect(200);
    StoredBodies.of(mailbox).flip(1, 20);
    mailbox.quarantine(1).expect(200);
    mailbox.acknowledge(sender.id(), "taken");
    mailbox.discard(sender.id(), "refused", "USER_REJECTED").expect(200);
    RestMailbox inspected = mailbox.as(domain.principalWith("mailbox:inspect"));
    List<String> ids = List.of("damaged", "waits", "taken", "refused");

    assertThat(ids)
        .map(id -> summary(inspected.status(id, sender.id())))
        .containsExactly(
            "QUARANTINED false", "PENDING false", "FINALIZED false", "FINALIZED false");
    ids.forEach(id -> assertLooksUnknown(own.status(id)));
    assertLooksUnknown(inspected.status("waits"));
  }

  @Test
  void senderFindsNoEnvelopeOfAnotherSender() {
    own.submitAll(List.of("waits", "taken"));
    mailbox.acknowledge(sender.id(), "taken");
    TestPrincipal other =
        domain.principal(
            domain.grant("mailbox:submit", "*"),
            domain.grant("mailbox:inspect", "mailboxes/other"));

    assertLooksUnknown(mailbox.as(other).status("waits", sender.id()));
    assertLooksUnknown(mailbox.as(other).status("taken", sender.id()));
    assertLooksUnknown(mailbox.as(other).status("waits"));
    assertLooksUnknown(domain.mailboxNamed("missing").as(sender).status("waits"));
  }

  @Test
  void senderThatHasLostItsGrantFindsNothing() {
    own.submit("job").expect(201);
    own.status("job").expect(200);

    domain.replaceGrants(sender);

    assertLooksUnknown(own.status("job"));
  }

  @Test
  void malformedQueryNamesItsField() {
    Refusals.requireInvalid(own.caller().get(own.path() + "/envelopes/status"), "messageId");
    Refusals.requireInvalid(own.status("a%20b"), "messageId");
    Refusals.requireInvalid(own.status("job", "newsletter"), "sender");
  }

  @Test
  @Tag("slow")
  void expiredEnvelopeIsNotPendingAndGetsItsOutcomeFromTheTimer() {
    domain.admin().put("/domains/" + domain.domain() + "/queues/reports", Map.of()).expect(201);
    own.submit("silent", BODY, Map.of("ttlSeconds", 60)).expect(201);
    Reply receipt =
        own.submit("reported", BODY, Map.of("ttlSeconds", 60, "reportTo", "reports")).expect(201);

    Timers.without(
        EXPIRY_TASK,
        () -> {
          TestServer.advanceClock(Duration.ofSeconds(61));
          assertThat(summary(own.status("reported"))).isEqualTo("FINALIZED true");
          assertLooksUnknown(own.status("silent"));
          assertThat(Rows.envelopes(domain.domain(), mailbox.name())).isEqualTo(2);
        });
    Awaitility.await()
        .atMost(Duration.ofSeconds(30))
        .until(() -> Rows.envelopes(domain.domain(), mailbox.name()) == 0);

    assertThat(summary(own.status("reported"))).isEqualTo("FINALIZED true EXPIRED");
    assertThat(own.status("reported").text("finalizedAt")).isEqualTo(receipt.text("expiresAt"));
    assertLooksUnknown(own.status("silent"));
  }

  private void assertLooksUnknown(Reply reply) {
    Refusals.require(reply, 404, "NOT_FOUND");
    assertThat(Refusals.withoutRequestId(reply))
        .isEqualTo(Refusals.withoutRequestId(mailbox.status("never-sent")));
  }

  /** Returns the state, the mark, the outcome and the reason, as far as the reply has them. */
  private static String summary(Reply reply) {
    JsonNode status = reply.expect(200).json();
    return String.join(
        " ",
        Stream.of("state", "outcomeVisible", "outcome", "reason")
            .filter(status::has)
            .map(field -> status.get(field).asText())
            .toList());
  }
}
