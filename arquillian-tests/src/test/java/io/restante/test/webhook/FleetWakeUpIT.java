package io.restante.test.webhook;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.restante.test.harness.LiveSettings;
import io.restante.test.harness.TestServer;
import io.restante.test.request.Rows;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** 10,000 devices behind one gateway. Each tenth device is connected, and acknowledges. */
@Tag("slow")
class FleetWakeUpIT extends WakeUpCase {
  private static final int DEVICES = 10_000;
  private static final int BATCH = 100;

  private static final String MAILBOXES =
      """
      INSERT INTO mailbox (domain_id, name, retention, max_pending_count, max_pending_bytes,
          max_envelope_bytes, acknowledgements, next_sequence, pending_count, pending_bytes, created_at)
        SELECT ?, CONCAT('d', s.seq), 'UNTIL_FINALIZED', 10, 100, 10, 'NONE', 1, 0, 0, UTC_TIMESTAMP(3)
          FROM seq_0_to_9999 s
      """;

  private final long domainId = Rows.count("SELECT id FROM domain WHERE name = ?", domain.domain());

  /** Other tests of the shared server read all mailboxes. */
  @AfterEach
  void deleteMailboxes() {
    for (String rows :
        List.of(
            "outbox x ON x.subject_id = m.id AND x.event_type = 'WEBHOOK'",
            "envelope x ON x.mailbox_id = m.id",
            "tombstone x ON x.mailbox_id = m.id")) {
      Rows.change("DELETE x FROM mailbox m JOIN " + rows + " WHERE m.domain_id = ?", domainId);
    }
    Rows.change("DELETE FROM mailbox WHERE domain_id = ?", domainId);
  }

  @Test
  void exactlyTheDevicesThatHaveNotAcknowledgedAreWoken() {
    Rows.change(MAILBOXES, domainId);
    String secret = register(domainWebhook, DELAY).expect(201).text("secret");
    try (LiveSettings settings = TestServer.settings()) {
      settings.set("restante.webhook.calls-per-host", "32").apply();
      IntStream.range(0, DEVICES / BATCH).forEach(this::submitAndAcknowledge);

      pass(DELAY);

      await()
          .atMost(Duration.ofMinutes(10))
          .pollInterval(Duration.ofSeconds(2))
          .until(() -> events("o.finished_at IS NULL"), open -> open == 0);
    }
    assertThat(events("o.state = 'DONE'")).as("events with a call").isEqualTo(DEVICES * 9 / 10);
    assertThat(gateway.calls()).allMatch(call -> call.isSignedWith(secret));
    assertThat(
            gateway.calls().stream().map(WebhookReceiver.Call::body).distinct().sorted().toList())
        .isEqualTo(
            IntStream.range(0, DEVICES)
                .filter(device -> !isConnected(device))
                .mapToObj(device -> callFor("d" + device))
                .sorted()
                .toList());
  }

  /** The broadcast has more events than may be published at a time. */
  @Test
  void wakeUpDoesNotWaitBehindABroadcast() {
    Rows.change(MAILBOXES, domainId);
    register(domainWebhook, 0).expect(201);
    gateway.answering(
        call -> {
          new CompletableFuture<>().completeOnTimeout(null, 100, TimeUnit.MILLISECONDS).join();
          call.sendResponseHeaders(204, -1);
        });
    submit(IntStream.range(0, 16));
    assertThat(events("o.detail = '{}'")).isEqualTo(16);
    submit(IntStream.range(16, 33));
    assertThat(events("o.detail <> '{}'")).isEqualTo(17);
    IntStream.range(1, 61)
        .forEach(batch -> submit(IntStream.range(batch * BATCH, (batch + 1) * BATCH)));
    domain.mailboxNamed("d0").acknowledge(sender, "m1");
    int before = gateway.calls().size();

    domain.mailboxNamed("d9999").submit("m1", new byte[1]).expect(201);

    await().atMost(LIMIT).until(() -> bodies().contains(callFor("d9999")));
    assertThat(bodies().indexOf(callFor("d9999")) - before).as("calls before it").isLessThan(500);
  }

  private List<String> bodies() {
    return gateway.calls().stream().map(WebhookReceiver.Call::body).toList();
  }

  private void submit(IntStream devices) {
    List<Map<String, String>> items =
        devices
            .mapToObj(device -> Map.of("mailbox", "d" + device, "messageId", "m1", "body", "AQ=="))
            .toList();
    domain.admin().post(domainPath + "/envelopes", Map.of("items", items)).expect(200);
  }

  /** The delay of five minutes has to cover only these eleven requests. */
  private void submitAndAcknowledge(int batch) {
    List<Integer> devices = IntStream.range(batch * BATCH, (batch + 1) * BATCH).boxed().toList();
    submit(devices.stream().mapToInt(device -> device));
    devices.stream()
        .filter(FleetWakeUpIT::isConnected)
        .forEach(device -> domain.mailboxNamed("d" + device).acknowledge(sender, "m1"));
  }

  private static boolean isConnected(int device) {
    return device % 10 == 0;
  }
}
