package io.restante.test.webhook;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.restante.client.RestanteClient;
import io.restante.mailbox.MailboxAddress;
import io.restante.mailbox.Submission;
import io.restante.test.encryption.StoredBodies;
import io.restante.test.harness.TestServer;
import io.restante.test.mailbox.RestMailbox;
import io.restante.test.request.Refusals;
import io.restante.test.route.ScheduleCalls;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Webhooks with {@code delaySeconds}, and envelopes with {@code wake: false}. */
@Tag("slow")
class DelayedWebhookIT extends WakeUpCase {
  private static final byte[] BODY = {1};
  private static final Map<String, Object> SILENT = Map.of("wake", false);

  private final RestMailbox mailbox = domain.mailbox();
  private final String webhook = mailbox.path() + "/webhook";

  @BeforeEach
  void registerWithDelay() {
    assertThat(register(webhook, DELAY).expect(201).text("delaySeconds")).isEqualTo("300");
  }

  @Test
  void pendingEnvelopesWakeOnceAfterTheDelay() {
    mailbox.submit("m1").expect(201);
    mailbox.submit("m2").expect(201);
    assertThat(events("o.available_at = o.created_at + INTERVAL 300 SECOND")).isOne();
    passDelay();
    assertThat(gateway.calls()).hasSize(1);

    mailbox.submit("m3").expect(201);
    mailbox.acknowledge(sender, "m3");
    passDelay();
    assertThat(gateway.calls()).as("although m1 and m2 are pending").hasSize(1);

    mailbox.submit("m4").expect(201);
    passDelay();
    assertThat(gateway.calls()).hasSize(2);
  }

  @Test
  void youngerEnvelopeIsAwaitedWithoutAnAttemptAndWithoutMoreAndMoreEvents() {
    mailbox.submit("m0").expect(201);
    pass(160);
    for (int i = 1; i <= 6; i++) {
      mailbox.submit("m" + i).expect(201);
      mailbox.acknowledge(sender, "m" + (i - 1));
      pass(160);
      awaitEvents(
          OPEN + " AND o.available_at <= '" + TestServer.now().toString().replace("Z", "") + "'",
          0);
      awaitEvents(OPEN + " AND o.attempts > 0", 0);
      assertThat(events(OPEN)).isBetween(1L, 2L);
    }
    assertThat(gateway.calls()).isEmpty();

    pass(140);

    awaitEvents(OPEN, 0);
    assertThat(gateway.calls()).hasSize(1);
  }

  @Test
  void delayOfAReplacedEnvelopeGoesOn() {
    mailbox.put(Map.of("acknowledgements", "OUTCOME")).expect(200);
    Map<String, ?> job = Map.of("replaceKey", "job");
    mailbox.submit("v1", BODY, job).expect(201);
    pass(100);
    mailbox.submit("other").expect(201);
    mailbox.submit("v2", BODY, job).expect(201);
    pass(100);
    mailbox.submit("v3", BODY, job).expect(201);
    assertThat(gateway.calls()).isEmpty();

    pass(100);

    await().atMost(Duration.ofSeconds(15)).until(() -> gateway.calls().size() == 1);
    passDelay();
    assertThat(gateway.calls()).hasSize(1);
  }

  @Test
  void receiptsAndSilentOrExpiredEnvelopesDoNotWake() {
    mailbox.submit("silent", BODY, SILENT).expect(201);
    StoredBodies.of(mailbox).flip(1, 20);
    mailbox.quarantine(1).expect(200);
    StoredBodies.of(mailbox).flipQuarantined(1, 20);
    mailbox.release(1).expect(204);
    RestMailbox peer = domain.mailbox(Map.of("acknowledgements", "FINALIZED"));
    peer.submit("sent", BODY, Map.of("acknowledgeTo", mailbox.name())).expect(201);
    peer.acknowledge(sender, "sent");
    await().atMost(LIMIT).until(() -> mailbox.count() == 2);
    assertThat(events("TRUE")).isZero();

    mailbox.submit("brief", BODY, Map.of("ttlSeconds", 60)).expect(201);
    assertThat(events(OPEN)).isOne();
    passDelay();

    assertThat(events("TRUE")).as("an event without a call is deleted").isZero();
    assertThat(gateway.calls()).isEmpty();
  }

  @Test
  void eachWayToSubmitCanDeclineTheCall() {
    assertThat(register(webhook, 0).expect(200).json().has("delaySeconds")).isFalse();
    Map<String, Object> item = Map.of("mailbox", mailbox.name(), "body", "", "wake", false);
    String schedule = domainPath + "/schedules/silent";

    mailbox.submit("single", BODY, SILENT).expect(201);
    Map.of("/envelopes", "items", "/commands", "envelopes")
        .forEach(
            (route, list) ->
                domain
                    .admin()
                    .post(
                        domainPath + route,
                        Map.of(list, List.of(RestMailbox.envelope(list, BODY, item)))));
    domain
        .admin()
        .put(schedule, Map.of("cron", "0 0 * * *", "from", ScheduleCalls.NEVER, "send", item))
        .expect(201);
    domain.admin().post(schedule + "/run", null).expect(201);
    try (RestanteClient client =
        RestanteClient.builder()
            .endpoint(TestServer.baseUri().toString())
            .token(TestServer::adminToken)
            .build()) {
      MailboxAddress address = new MailboxAddress(domain.domain(), mailbox.name());
      client.mailboxes().submit(Submission.of(address, "java", BODY).withoutWake());
    }
    mailbox.submit("single", BODY).expect(200);

    assertThat(domain.admin().get(schedule + "/item").text()).contains("\"wake\":false");
    assertThat(mailbox.count()).isEqualTo(5);
    assertThat(events("TRUE")).isZero();
    mailbox.submit("loud", BODY, Map.of("wake", true)).expect(201);
    gateway.awaitCalls("/in", 1);
  }

  @Test
  void failedCallIsNotRepeatedAfterTheAcknowledgement() {
    gateway.answering(500);
    mailbox.submit("m1").expect(201);
    pass(DELAY);
    gateway.awaitCalls("/in", 2);

    mailbox.acknowledge(sender, "m1");

    passDelay();
    assertThat(events("o.state = 'DEAD'")).isZero();
    assertThat(gateway.calls()).hasSizeLessThan(10);
  }

  @Test
  void newMailDoesNotWaitForAFormerDelay() {
    mailbox.submit("m1").expect(201);
    register(webhook, 0).expect(200);

    mailbox.submit("m2").expect(201);

    assertThat(gateway.awaitCalls("/in", 1)).hasSize(1);
    passDelay();
  }

  @Test
  void wrongValuesAreRefusedByName() {
    Refusals.requireInvalid(register(webhook, -1), "delaySeconds");
    Refusals.requireInvalid(register(webhook, DELAY + 1), "delaySeconds");
    Refusals.requireInvalid(mailbox.submit("m1", BODY, Map.of("wake", "never")), "wake");

    assertThat(domain.admin().get(webhook).text("delaySeconds")).isEqualTo("300");
  }
}
