package io.restante.test.webhook;

import static org.awaitility.Awaitility.await;

import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.Reply;
import io.restante.test.harness.TestServer;
import io.restante.test.request.Rows;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;

/** A domain and a gateway for tests of wake-ups. */
abstract class WakeUpCase {
  /** The longest delay, so that only the test's moves of the clock end it. */
  static final int DELAY = 300;

  static final Duration LIMIT = Duration.ofMinutes(1);
  static final String OPEN = "o.state <> 'DONE'";

  final TestDomain domain = TestDomain.newDomain();
  final String domainPath = "/domains/" + domain.domain();
  final String domainWebhook = domainPath + "/webhook";
  final String sender = domain.admin().get("/whoami").text("principalId");
  final WebhookReceiver gateway = WebhookReceiver.start();

  @AfterEach
  void removeGateway() {
    domain.admin().delete(domainWebhook);
    gateway.close();
    TestServer.resetClock();
  }

  Reply register(String path, int delaySeconds) {
    return domain
        .admin()
        .put(path, Map.of("url", gateway.url("/in"), "delaySeconds", delaySeconds));
  }

  /** Returns the body with which the webhook of the domain is called for a mailbox. */
  String callFor(String mailbox) {
    return "{\"domain\":\"%s\",\"mailbox\":\"%s\"}".formatted(domain.domain(), mailbox);
  }

  /** Counts the webhook events {@code o} of the domain's mailboxes {@code m}. */
  long events(String condition) {
    return Rows.count(
        "SELECT COUNT(*) FROM outbox o JOIN mailbox m ON m.id = o.subject_id"
            + " JOIN domain d ON d.id = m.domain_id"
            + " WHERE o.event_type = 'WEBHOOK' AND d.name = ? AND "
            + condition,
        domain.domain());
  }

  void awaitEvents(String condition, long wanted) {
    await().atMost(LIMIT).until(() -> events(condition), count -> count == wanted);
  }

  static void pass(int seconds) {
    TestServer.advanceClock(Duration.ofSeconds(seconds));
  }

  void passDelay() {
    pass(DELAY);
    awaitEvents(OPEN, 0);
  }
}
