package io.restante.test.webhook;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.restante.test.harness.Reply;
import io.restante.test.mailbox.RestMailbox;
import io.restante.test.request.Refusals;
import io.restante.test.request.Rows;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Webhooks with {@code wakeWhenNearlyFull}. */
@Tag("slow")
class NearlyFullWakeUpIT extends WakeUpCase {
  private static final String FIELD = "wakeWhenNearlyFull";
  private static final byte[] BODY = new byte[512];
  private static final Map<String, Object> SILENT = Map.of("wake", false);

  @ParameterizedTest
  @CsvSource({
    "maxPendingCount, 2, 0",
    "maxPendingCount, 2, 300",
    "maxPendingBytes, 1024, 300",
    "maxPendingCountPerSender, 2, 300",
    "maxPendingBytesPerSender, 1024, 0"
  })
  void silentEnvelopeThatFillsALimitWakesOnceUntilThereIsRoomAgain(
      String limit, int value, int delay) {
    assertThat(registerWaking(domainWebhook, delay).expect(201).text(FIELD)).isEqualTo("true");
    RestMailbox mailbox = domain.mailbox(Map.of(limit, value));
    mailbox.submit("m1", BODY, SILENT).expect(201);
    assertThat(events("TRUE")).isZero();

    mailbox.submit("m2", BODY, SILENT).expect(201);
    pass(delay);
    awaitEvents(OPEN, 0);
    assertThat(gateway.calls())
        .map(WebhookReceiver.Call::body)
        .containsExactly(callFor(mailbox.name()));

    mailbox.submit("refused", BODY).expect(429);
    mailbox.submit("m2", BODY, SILENT).expect(200);
    assertThat(events(OPEN)).isZero();

    mailbox.acknowledge(sender, "m1");
    mailbox.submit("m3", BODY, SILENT).expect(201);
    pass(delay);
    awaitEvents(OPEN, 0);
    assertThat(gateway.calls()).hasSize(2);
  }

  @Test
  void webhookWakesByDefault() {
    register(domainWebhook, 0).expect(201);

    requireWakeUpAtTheLimit();
  }

  @Test
  void webhookThatRelease7HasStoredWakes() {
    register(domainWebhook, 0).expect(201);
    Rows.change(
        "UPDATE domain_webhook SET wake_when_nearly_full = DEFAULT, silent_when_nearly_full = DEFAULT"
            + " WHERE domain_id = (SELECT id FROM domain WHERE name = ?)",
        domain.domain());

    requireWakeUpAtTheLimit();
  }

  private void requireWakeUpAtTheLimit() {
    RestMailbox mailbox = domain.mailbox(Map.of("maxPendingCount", 1));

    mailbox.submit("m1", BODY, SILENT).expect(201);

    awaitEvents(OPEN, 0);
    assertThat(gateway.calls()).hasSize(1);
    assertThat(domain.admin().get(domainWebhook).text(FIELD)).isEqualTo("true");
  }

  @Test
  void furtherEnvelopesOfANearlyFullMailboxDoNotWake() {
    RestMailbox mailbox = domain.mailbox(Map.of("maxPendingCount", 10));
    registerWaking(mailbox.path() + "/webhook", 0).expect(201);
    for (int i = 1; i <= 9; i++) {
      mailbox.submit("m" + i, BODY, SILENT).expect(201);
    }
    awaitEvents("o.state = 'DONE'", 1);

    mailbox.submit("m10", BODY, SILENT).expect(201);

    assertThat(events("TRUE")).isOne();
    assertThat(domain.admin().get(mailbox.path() + "/webhook").text(FIELD)).isEqualTo("true");
  }

  @Test
  void deviceThatMakesRoomInTimeIsNotWoken() {
    registerWaking(domainWebhook, DELAY).expect(201);
    RestMailbox mailbox = domain.mailbox(Map.of("maxPendingCount", 2));
    mailbox.submit("m1", BODY, SILENT).expect(201);
    mailbox.submit("m2", BODY, SILENT).expect(201);

    mailbox.acknowledge(sender, "m1");

    passDelay();
    assertThat(gateway.calls()).isEmpty();
  }

  @Test
  void receiptsThatFillAMailboxWake() {
    RestMailbox mailbox = domain.mailbox(Map.of("maxPendingCount", 1));
    registerWaking(mailbox.path() + "/webhook", DELAY).expect(201);
    RestMailbox peer = domain.mailbox(Map.of("acknowledgements", "FINALIZED"));
    peer.submit("sent", BODY, Map.of("acknowledgeTo", mailbox.name())).expect(201);
    peer.acknowledge(sender, "sent");
    await().atMost(LIMIT).until(() -> mailbox.count() == 1);

    passDelay();

    assertThat(gateway.calls()).hasSize(1);
  }

  @Test
  void onlyTheWebhookThatServesTheMailboxDecides() {
    registerWaking(domainWebhook, 0).expect(201);
    RestMailbox mailbox = domain.mailbox(Map.of("maxPendingCount", 1));
    String webhook = mailbox.path() + "/webhook";
    domain.admin().put(webhook, Map.of("url", gateway.url("/in"), FIELD, false)).expect(201);
    assertThat(domain.admin().get(webhook).json().has(FIELD)).isFalse();

    mailbox.submit("m1", BODY, SILENT).expect(201);

    assertThat(events("TRUE")).isZero();
  }

  @Test
  void refusedAtomicCommandCausesNoCall() {
    registerWaking(domainWebhook, 0).expect(201);
    RestMailbox mailbox = domain.mailbox(Map.of("maxPendingCount", 1));
    Map<String, Object> silent = Map.of("mailbox", mailbox.name(), "wake", false);
    List<?> two =
        List.of(RestMailbox.envelope("m1", BODY, silent), RestMailbox.envelope("m2", BODY, silent));

    domain.admin().post(domainPath + "/commands", Map.of("envelopes", two)).expect(429);

    assertThat(events("TRUE")).isZero();
  }

  @Test
  void fieldIsRefusedIfItIsNoBoolean() {
    String webhook = domain.mailbox().path() + "/webhook";
    Refusals.requireInvalid(
        domain.admin().put(webhook, Map.of("url", gateway.url("/in"), FIELD, "always")), FIELD);
  }

  private Reply registerWaking(String path, int delay) {
    return domain
        .admin()
        .put(path, Map.of("url", gateway.url("/in"), "delaySeconds", delay, FIELD, true));
  }
}
