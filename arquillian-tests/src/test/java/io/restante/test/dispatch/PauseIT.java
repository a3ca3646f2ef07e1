package io.restante.test.dispatch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.restante.test.fixture.TestDomain;
import io.restante.test.group.RestGroup;
import io.restante.test.harness.Dispatch;
import io.restante.test.harness.Metrics;
import io.restante.test.harness.Reply;
import io.restante.test.harness.RestClient;
import io.restante.test.harness.TestServer;
import io.restante.test.mailbox.RestMailbox;
import io.restante.test.queue.RestQueue;
import io.restante.test.request.Refusals;
import io.restante.test.request.Rows;
import io.restante.test.retention.Changes;
import io.restante.test.route.ScheduleCalls;
import io.restante.test.start.Timers;
import io.restante.test.topic.RestTopic;
import io.restante.test.webhook.WebhookReceiver;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A pause of the whole installation. {@link RestoreIT} has the work that waits for a resume. */
class PauseIT {
  private static final Duration LIMIT = Duration.ofMinutes(1);

  private final TestDomain domain = TestDomain.newDomain();
  private final RestClient admin = domain.admin();

  @AfterEach
  void resume() {
    Dispatch.forceRunning(admin);
  }

  @Test
  void receivesAreRefusedWhileSendingReadingAndSettlingWork() {
    RestQueue queue = RestQueue.in(domain, Map.of());
    queue.enqueueAll(List.of("m1", "m2"));
    RestQueue.Given first = queue.take();
    RestQueue.Given second = queue.take();
    RestGroup group = RestGroup.of(RestTopic.in(domain, Map.of()), Map.of());
    RestMailbox mailbox = domain.mailbox();

    Dispatch.pause(admin);

    assertThat(domain.sender().client().get("/whoami").text("dispatch")).isEqualTo("PAUSED");

    queue.enqueue("m3").expect(201);
    group.publish("e1");
    mailbox.as(domain.sender()).submit("mail").expect(201);
    assertThat(mailbox.pendingIds()).containsExactly("mail");
    assertThat(RestTopic.ids(group.topic().read(""))).containsExactly("e1");
    assertThat(queue.result("ack", first)).isEqualTo("ACKED");
    for (Map<String, Integer> wait : List.of(Map.of("waitSeconds", 0), Map.of("waitSeconds", 20))) {
      Refusals.require(queue.receive(wait), 409, "DISPATCH_PAUSED");
      Refusals.require(group.receive(wait), 409, "DISPATCH_PAUSED");
    }
    Reply withAck = queue.receive(Map.of("ack", List.of(second.token()))).expect(409);
    assertThat(RestQueue.acks(withAck)).containsExactly("ACKED");
    Map<String, ?> lanes =
        Map.of(
            "requestId", "r", "lanes", List.of(Map.of("queue", queue.name(), "requestId", "r1")));
    assertThat(admin.post("/domains/" + domain.domain() + "/receive", lanes).expect(200).text())
        .contains("DISPATCH_PAUSED");

    Dispatch.resume(admin);

    assertThat(queue.drain()).containsExactly("m3");
    assertThat(group.consume(10)).containsExactly("e1");
  }

  @Test
  void longPollThatBeganBeforeThePauseGetsNoMessage() throws Exception {
    RestQueue queue = RestQueue.in(domain, Map.of());
    queue.enqueue("m1").expect(201);
    CompletableFuture<Reply> waiting =
        queue.receiveAsync(Map.of("waitSeconds", 20, "ack", List.of(queue.take().token())));
    await().atMost(LIMIT).until(() -> queue.state("m1").equals("ACKED"));

    Dispatch.pause(admin);
    queue.enqueue("m2").expect(201);

    assertThat(waiting.get(LIMIT.toSeconds(), TimeUnit.SECONDS).code())
        .isEqualTo("DISPATCH_PAUSED");
    assertThat(queue.state("m2")).isEqualTo("READY");
  }

  @Test
  void onlyChangesOfTheStateAreAudited() {
    RestClient operator = domain.principal(new TestDomain.Grant("*", "admin", "*")).client();
    String id = operator.get("/whoami").text("principalId");

    Dispatch.pause(operator);
    String since = admin.get("/admin/dispatch").expect(200).text("since");
    Dispatch.pause(operator);
    assertThat(admin.get("/admin/dispatch").text("since")).isNotEmpty().isEqualTo(since);
    Dispatch.resume(operator);
    Dispatch.resume(operator);

    assertThat(admin.get("/admin/audit?principal=" + id).json().findValuesAsText("action"))
        .containsExactly("dispatch.resume", "dispatch.pause");
  }

  @Test
  void overdueListsOnlySagasWhoseDeadlineHasPassed() {
    RestQueue overdue = RestQueue.in(domain, Map.of());
    ScheduleCalls.create(overdue, "text");
    ScheduleCalls.create(domain);
    String sagas = "/domains/" + domain.domain() + "/sagas?overdue=";
    Dispatch.pause(admin);

    Rows.change(
        "UPDATE saga SET deadline_at = '2001-01-01', due_at = deadline_at WHERE name = ?",
        overdue.name());

    JsonNode page = admin.get(sagas + "true").expect(200).json();
    assertThat(page.findValuesAsText("saga")).containsExactly(overdue.name());
    assertThat(page.path("total").asInt()).isEqualTo(1);
    assertThat(admin.get(sagas + "true&state=COMPLETED").json().path("sagas")).isEmpty();
    assertThat(admin.get(sagas + "false").json().path("sagas")).hasSize(2);
    Refusals.requireInvalid(admin.get(sagas + "yes"), "overdue");
  }

  @Test
  @Tag("slow")
  void redriveJobAndRetentionChangeWaitForTheResume() {
    RestQueue queue = RestQueue.in(domain, Map.of("maxAttempts", 1));
    queue.enqueue("m1").expect(201);
    assertThat(queue.result("nack", queue.take())).isEqualTo("DEAD_LETTERED");
    RestMailbox mailbox = domain.mailbox();
    mailbox.submit("mail").expect(201);
    Changes changes = new Changes(admin);
    JsonNode preview = changes.preview(domain.domain(), "*", 3_600);
    Dispatch.pause(admin);

    admin.post(queue.path() + "/dead-letters/redrive", Map.of("max", 1)).expect(202);
    changes.apply(preview);
    Timers.trigger("redrive dead letters");
    Timers.trigger("apply retention changes");
    Dispatch.awaitOnNode(TestServer.rootUri(), "PAUSED");
    assertThat(Metrics.of(TestServer.process(), "restante_dispatch_paused")).isEqualTo(1);

    assertThat(queue.state("m1")).isEqualTo("DEAD_LETTERED");
    assertThat(changes.get(preview).path("state").asText()).isEqualTo("APPLYING");
    Dispatch.resume(admin);
    Timers.trigger("apply retention changes");
    await().atMost(LIMIT).until(() -> queue.state("m1").equals("READY"));
    assertThat(changes.awaitEnd(preview).path("state").asText()).isEqualTo("DONE");
  }

  @Test
  @Tag("slow")
  void eventThatTheBrokerHoldsWaitsForTheResumeAndLosesNoAttempt() {
    RestMailbox mailbox = domain.mailbox();
    try (WebhookReceiver receiver = WebhookReceiver.start()) {
      receiver.register(mailbox, "/held");
      TestServer.management().switchJmsQueue("pause", "restante.webhook");
      try {
        mailbox.submit("mail").expect(201);
        awaitEvent(mailbox, "PUBLISHED 1");
        Dispatch.pause(admin);
      } finally {
        TestServer.management().switchJmsQueue("resume", "restante.webhook");
      }

      awaitEvent(mailbox, "PENDING 0");
      assertThat(receiver.calls()).isEmpty();
      Dispatch.resume(admin);
      assertThat(receiver.awaitCalls("/held", 1)).isNotEmpty();
    }
  }

  private static void awaitEvent(RestMailbox mailbox, String stateAndAttempts) {
    await()
        .atMost(LIMIT)
        .until(
            () ->
                Rows.texts(
                    "SELECT CONCAT(o.state, ' ', o.attempts) FROM outbox o JOIN mailbox m"
                        + " ON m.id = o.subject_id WHERE o.event_type = 'WEBHOOK' AND m.name = ?",
                    mailbox.name()),
            events -> events.contains(stateAndAttempts));
  }
}
