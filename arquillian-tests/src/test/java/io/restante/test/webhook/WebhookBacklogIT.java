package io.restante.test.webhook;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.TestServer;
import io.restante.test.mailbox.RestMailbox;
import io.restante.test.request.Rows;
import io.restante.test.start.Timers;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** More wake-ups than a host takes. Only a call costs an attempt. */
@Tag("slow")
class WebhookBacklogIT {
  private static final Duration LIMIT = Duration.ofMinutes(1);
  private static final String EVENTS =
      " FROM outbox o JOIN mailbox m ON m.id = o.subject_id JOIN domain d ON d.id = m.domain_id"
          + " WHERE o.event_type = 'WEBHOOK' AND d.name = ?";

  private final TestDomain domain = TestDomain.newDomain();
  private final WebhookReceiver host = WebhookReceiver.start();

  @AfterEach
  void close() {
    host.close();
    TestServer.resetClock();
  }

  @Test
  void backlogOfASlowHostWaitsInTheDatabaseAndDelaysNoOtherHost() {
    CompletableFuture<Void> fast = new CompletableFuture<>();
    host.answering(
        call -> {
          fast.copy().completeOnTimeout(null, 2, TimeUnit.SECONDS).join();
          call.sendResponseHeaders(200, -1);
        });
    submitTo(mailboxes(host, 100), "m1");

    await().atMost(LIMIT).until(() -> count("o.last_error = 'HOST_BUSY'") > 0);
    try (WebhookReceiver other = WebhookReceiver.start()) {
      submitTo(mailboxes(other, 1), "m1");
      other.awaitCalls("/in", 1);
      assertThat(host.calls()).hasSizeLessThan(100);

      fast.complete(null);
      awaitDone();
    }
    assertThat(host.calls().stream().map(WebhookReceiver.Call::body).distinct()).hasSize(100);
    assertThat(count("o.attempts > 1")).isZero();
  }

  @Test
  void pauseOfAHostCostsNoAttemptAndKeepsOneEventForAMailbox() {
    host.answering(call -> call.close());
    List<RestMailbox> late = mailboxes(host, 1);
    submitTo(mailboxes(host, 10), "m1");
    await().atMost(LIMIT).until(() -> count("o.last_error = 'HOST_RESTS'") > 0);

    String open = "m.name = '" + late.get(0).name() + "' AND o.state <> 'DONE'";
    for (String id : List.of("m1", "m2", "m3")) {
      submitTo(late, id);
      await().atMost(LIMIT).until(() -> count(open + " AND o.last_error IS NULL") == 0);
    }

    assertThat(count(open + " AND o.attempts > 0")).isZero();
    await().atMost(LIMIT).until(() -> count(open) == 1);
    host.answering(204);
    TestServer.passTime(Duration.ofSeconds(10));
    awaitDone();
    assertThat(host.calls()).anyMatch(call -> call.body().contains(late.get(0).name()));
  }

  @Test
  void waitInTheBrokerCostsNoAttempt() {
    TestServer.management().switchJmsQueue("pause", "restante.webhook");
    try {
      submitTo(mailboxes(host, 1), "m1");
      await().atMost(LIMIT).until(() -> count("o.state = 'PUBLISHED'") == 1);
      TestServer.advanceClock(Duration.ofMinutes(3));
      Timers.trigger("reconcile outbox events");

      await()
          .atMost(LIMIT)
          .until(() -> count("o.state = 'PUBLISHED' AND o.last_error = 'NOT_HANDLED'") == 1);
      assertThat(count("o.attempts = 1")).isOne();
    } finally {
      TestServer.management().switchJmsQueue("resume", "restante.webhook");
    }
    awaitDone();
  }

  private List<RestMailbox> mailboxes(WebhookReceiver receiver, int count) {
    List<RestMailbox> made = IntStream.range(0, count).mapToObj(i -> domain.mailbox()).toList();
    made.forEach(mailbox -> receiver.register(mailbox, "/in"));
    return made;
  }

  private void submitTo(List<RestMailbox> mailboxes, String id) {
    List<Map<String, Object>> items =
        mailboxes.stream()
            .map(each -> RestMailbox.envelope(id, new byte[] {1}, Map.of("mailbox", each.name())))
            .toList();
    domain
        .admin()
        .post("/domains/" + domain.domain() + "/envelopes", Map.of("items", items))
        .expect(200);
  }

  /**
   * Lets the time of postponed events come. The reconciler would hide an event that a lane loses.
   */
  private void awaitDone() {
    Timers.without(
        "reconcile outbox events",
        () ->
            await()
                .atMost(LIMIT)
                .pollInterval(Duration.ofMillis(500))
                .until(
                    () -> {
                      TestServer.advanceClock(Duration.ofSeconds(10));
                      return count("o.state <> 'DONE'") == 0;
                    }));
  }

  private long count(String condition) {
    return Rows.count("SELECT COUNT(*)" + EVENTS + " AND " + condition, domain.domain());
  }
}
