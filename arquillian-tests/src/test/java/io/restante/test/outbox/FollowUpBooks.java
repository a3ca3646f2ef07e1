package io.restante.test.outbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.restante.client.json.JsonObject;
import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.OwnServer;
import io.restante.test.mailbox.RestMailbox;
import io.restante.test.webhook.WebhookReceiver;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * The work that follows envelopes: receipts, the wake-ups of sleeping devices, and expiry. A test
 * begins a round of it, lets something fail, and verifies that all of it is done.
 */
final class FollowUpBooks implements AutoCloseable {
  private static final int DEVICES = 200;
  private static final int RECEIPTS = 120;
  private static final Duration LIMIT = Duration.ofMinutes(2);

  private final OwnServer own;
  private final TestDomain domain;
  private final AcknowledgedEnvelopes receipts;
  private final WebhookReceiver gateway = WebhookReceiver.start();
  private final List<String> devices;
  private final String ofDevices;

  private int rounds;
  private int earlierCalls;

  FollowUpBooks(OwnServer own) throws SQLException {
    this.own = own;
    domain = TestDomain.newDomain(own.admin(0));
    receipts = new AcknowledgedEnvelopes(own);
    devices = IntStream.range(0, DEVICES).mapToObj(i -> domain.mailbox().name()).toList();
    // A subquery would wait for the mailboxes that a held transaction has locked.
    String ids =
        "SELECT %s(m.id) FROM mailbox m JOIN domain d ON d.id = m.domain_id WHERE d.name = '%s'";
    ofDevices =
        " BETWEEN %d AND %d"
            .formatted(
                own.queryNumber(ids.formatted("MIN", domain.domain())),
                own.queryNumber(ids.formatted("MAX", domain.domain())));
    domain
        .admin()
        .put(path("/webhook"), Map.of("url", gateway.url("/"), "delaySeconds", 1))
        .expect(201);
  }

  /** Causes receipts, and sends each device an envelope that wakes it, and one that will expire. */
  void begin(int node) {
    rounds++;
    earlierCalls = gateway.calls().size();
    String[] ids = receipts.submitSome(RECEIPTS, node);
    submit(node, "brief" + rounds, false);
    submit(node, "waking" + rounds, true);
    receipts.acknowledge(ids, node);
  }

  void letEnvelopesExpire() {
    own.executeBesideTheNodes(
        "UPDATE envelope SET accepted_at = accepted_at - INTERVAL 1 YEAR, expires_at = expires_at - INTERVAL 1 YEAR"
            + " WHERE message_id = 'brief%d' AND mailbox_id".formatted(rounds)
            + ofDevices);
  }

  void awaitFirstCall() {
    await()
        .pollInterval(Duration.ofMillis(5))
        .atMost(LIMIT)
        .until(() -> gateway.calls().size() > earlierCalls);
  }

  /** Lets the time pass after which the reconciler takes back the events that were lost. */
  void verifyAfterTimeouts() throws SQLException {
    await()
        .atMost(LIMIT)
        .pollInterval(Duration.ofSeconds(3))
        .until(
            () -> {
              receipts.passTime(AcknowledgedEnvelopes.LONG);
              return events("finished_at IS NULL")
                      + receipts.count("PUBLISHED")
                      + receipts.count("PENDING")
                  == 0;
            });
    verify();
  }

  void verify() throws SQLException {
    receipts.assertEachAcknowledgedOnce();
    await().atMost(LIMIT).until(() -> events("state <> 'DONE'"), open -> open == 0);
    assertThat(
            gateway.calls().stream()
                .skip(earlierCalls)
                .map(call -> JsonObject.parse(call.body()).text("mailbox")))
        .containsAll(devices);
    String envelopes = "SELECT COUNT(*) FROM envelope WHERE mailbox_id" + ofDevices;
    await()
        .atMost(LIMIT)
        .until(() -> own.queryNumber(envelopes), stored -> stored == (long) rounds * DEVICES);
    String rightCounters =
        "SELECT COUNT(*) FROM mailbox WHERE pending_count = %1$d AND expired_count = %1$d AND pending_bytes ="
            + " (SELECT SUM(body_bytes) FROM envelope e WHERE e.mailbox_id = mailbox.id) AND id";
    assertThat(own.queryNumber(rightCounters.formatted(rounds) + ofDevices)).isEqualTo(DEVICES);
  }

  private long events(String condition) throws SQLException {
    return own.queryNumber(
        "SELECT COUNT(*) FROM outbox WHERE event_type = 'WEBHOOK' AND "
            + condition
            + " AND subject_id"
            + ofDevices);
  }

  private void submit(int node, String id, boolean wakes) {
    for (int from = 0; from < DEVICES; from += 100) {
      List<Map<String, Object>> items =
          devices.subList(from, from + 100).stream()
              .map(
                  device ->
                      RestMailbox.envelope(
                          id, new byte[3], Map.of("mailbox", device, "wake", wakes)))
              .toList();
      own.admin(node).post(path("/envelopes"), Map.of("items", items)).expect(200);
    }
  }

  private String path(String rest) {
    return "/domains/" + domain.domain() + rest;
  }

  @Override
  public void close() {
    gateway.close();
  }
}
