package io.restante.test.operator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.restante.test.ctl.Ctl;
import io.restante.test.decision.StuckCommit;
import io.restante.test.fixture.TestPrincipal;
import io.restante.test.harness.RestClient;
import io.restante.test.harness.ServerLog;
import io.restante.test.harness.TestServer;
import io.restante.test.jms.Example;
import io.restante.test.mailbox.RestMailbox;
import io.restante.test.queue.RestQueue;
import io.restante.test.webhook.WebhookReceiver;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each way in which work can stall shows its cause in status, in the console and in the log. */
class StallsIT extends BrowserCase {

  @TempDir private Path directory;

  private ServerLog log;

  @BeforeEach
  void watchLog() {
    log = ServerLog.fromNow();
  }

  @Test
  void pushWhoseCallsFail() {
    RestQueue queue =
        queue("reports", Map.of("retryBaseMillis", 600_000, "retryMaxMillis", 600_000));
    try (WebhookReceiver endpoint = WebhookReceiver.start().answering(500)) {
      domain.admin().put(queue.path() + "/push", Map.of("url", endpoint.url("/run"))).expect(201);
      queue.enqueue("first").expect(201);

      assertShown("reports", "HTTP_500", "HTTP_500");
      assertThat(ctl().ok("list pushes")).contains("HTTP_500");
      assertThat(ctl().ok("show message reports first")).contains("has failed with HTTP_500");
      tab.show(at("queues"), "Push fails");
      tab.show(at("queues/reports"), "Last failed call")
          .shows("Waiting receives")
          .inspect("failing-push");

      endpoint.answering(200);
      queue.enqueue("second").expect(201);
      await().untilAsserted(() -> assertThat(ctl().ok("status")).doesNotContain("HTTP_500"));
      assertThat(ctl().ok("push show reports")).contains("HTTP_500", "lastAcceptedAt");
    } finally {
      domain.admin().delete(queue.path() + "/push");
    }
  }

  @Test
  void forwardToAFullQueue() {
    queue("full", Map.of("maxStoredMessages", 1)).enqueue("filler").expect(201);
    RestQueue source = queue("outgoing", Map.of());
    domain
        .admin()
        .put(source.path() + "/forward", Map.of("domain", domain.domain(), "queue", "full"))
        .expect(201);
    source.enqueue("stuck").expect(201);

    assertShown("outgoing", "RESOURCE_EXHAUSTED", "RESOURCE_EXHAUSTED");
  }

  @Test
  void scheduleToAFullQueue() {
    queue("full", Map.of("maxStoredMessages", 1)).enqueue("filler").expect(201);
    domain
        .admin()
        .put(
            api("schedules/ticks"),
            Map.of("every", "PT1S", "send", Map.of("queue", "full", "payload", 1)))
        .expect(201);
    try {
      assertShown("ticks", "RESOURCE_EXHAUSTED", "RESOURCE_EXHAUSTED");
    } finally {
      domain.admin().delete(api("schedules/ticks"));
    }
  }

  @Test
  void webhookWhoseCallsFail() {
    RestMailbox mailbox = domain.mailbox();
    try (WebhookReceiver endpoint = WebhookReceiver.start().answering(500)) {
      endpoint.register(mailbox, "/mail");
      mailbox.submit("letter").expect(201);

      assertShown(mailbox.name(), "HTTP_500", "HTTP_500");
    } finally {
      domain.admin().delete(mailbox.path() + "/webhook");
    }
  }

  @Test
  void fullMailbox() {
    RestMailbox mailbox = domain.mailbox(Map.of("maxPendingCount", 1));
    mailbox.submit("first").expect(201);
    assertThat(mailbox.submit("second").text("code")).isEqualTo("MAILBOX_FULL");

    assertShown(mailbox.name(), "100", "MAILBOX_FULL");
  }

  @Test
  void beanThatThrows() {
    TestServer.management().deploy(Example.archive());
    try {
      RestClient.at(TestServer.rootUri().resolve("/example"))
          .post("/orders/unicorn", null)
          .expect(204);

      assertShown(
          "main", "Orders of example", "IllegalArgumentException", "IllegalArgumentException");
      assertThat(ctl().ok("list consumers orders -d main")).contains("BEAN", "Orders of example");
      await()
          .until(
              () ->
                  log.lines().stream()
                      .anyMatch(line -> line.contains("A new dead letter in main/queues/orders")));
    } finally {
      TestServer.management().remove("example.war");
    }
  }

  @Test
  void commitInDoubt() {
    String id = StuckCommit.storeAt(Instant.now().minusSeconds(30));
    try {
      assertShown("Gone", "Gone", "is in doubt");
    } finally {
      domain.admin().post("/admin/commits/" + id + "/abort", null);
    }
  }

  @Test
  void grantThatNeverMatchesIsShownWithWhatWasMeant() {
    TestPrincipal shop = domain.principal(domain.grant("queue:enqueue", "queue/invoices"));

    open("").shows("Did you mean queues/invoices?").follow("principals/" + shop.id());
    tab.shows("Tokens").shows("can never match").inspect("grant-warning");
  }

  private void assertShown(String subject, String cause, String inTheLog) {
    assertShown(domain.domain(), subject, cause, inTheLog);
  }

  private void assertShown(String in, String subject, String cause, String inTheLog) {
    // The log has the domain in place of the name of a mailbox.
    String logged = subject.startsWith("box-") ? in : subject;
    await()
        .atMost(Duration.ofMinutes(1))
        .pollInterval(Duration.ofMillis(300))
        .untilAsserted(
            () -> {
              assertThat(ctl().ok("status -d " + in).lines())
                  .anyMatch(line -> line.contains(subject) && line.contains(cause));
              assertThat(log.lines())
                  .anyMatch(line -> line.contains(logged) && line.contains(inTheLog));
            });
    tab.signIn(TestServer.adminToken(), in + "/").shows(subject);
    assertThat(tab.row(subject).allInnerTexts()).anyMatch(row -> row.contains(cause));
  }

  private Ctl ctl() {
    return Ctl.of(domain, directory);
  }
}
