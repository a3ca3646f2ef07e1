package io.restante.test.dispatch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.OwnServer;
import io.restante.test.harness.RestClient;
import io.restante.test.mailbox.RestMailbox;
import io.restante.test.queue.RestQueue;
import io.restante.test.route.ScheduleCalls;
import io.restante.test.topic.RestTopic;
import io.restante.test.webhook.WebhookReceiver;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * Work of each kind that is due, in a paused installation: two sagas, a schedule, a forward, a
 * push, a webhook call and an expired envelope.
 */
final class WaitingWork implements AutoCloseable {
  private static final Duration LIMIT = Duration.ofMinutes(2);
  private static final String HOOK = "/hook";

  private final OwnServer nodes;
  private final TestDomain domain;
  private final RestClient admin;
  private final RestTopic refunds;
  private final RestQueue source;
  private final RestQueue target;
  private final RestQueue pushed;
  private final RestMailbox mailbox;
  private final WebhookReceiver receiver = WebhookReceiver.start();

  WaitingWork(OwnServer nodes) {
    this.nodes = nodes;
    admin = nodes.admin(0);
    domain = TestDomain.newDomain(admin);
    refunds = RestTopic.in(domain, Map.of());
    source = RestQueue.in(domain, Map.of());
    target = RestQueue.in(domain, Map.of());
    pushed = RestQueue.in(domain, Map.of());
    mailbox = domain.mailbox();
  }

  void store() {
    for (String saga : List.of("paid", "unpaid")) {
      Map<String, ?> undo = Map.of("topic", refunds.name(), "type", "refund", "payload", saga);
      Map<String, ?> body =
          Map.of(
              "data", 0,
              "steps", List.of(Map.of("step", "charge", "undo", undo)),
              "deadline", Map.of("at", ScheduleCalls.NEVER, "cancel", true));
      admin.with("If-None-Match", "*").put(path("sagas/" + saga), body).expect(201);
    }
    Map<String, ?> item = Map.of("queue", target.name(), "payload", 1);
    admin.put(path("schedules/once"), Map.of("at", ScheduleCalls.NEVER, "send", item)).expect(201);
    source.enqueue("forwarded").expect(201);
    admin
        .put(source.path() + "/forward", Map.of("domain", domain.domain(), "queue", target.name()))
        .expect(201);
    pushed.enqueue("pushed").expect(201);
    admin.put(pushed.path() + "/push", Map.of("url", receiver.url("/push"))).expect(201);
    receiver.register(mailbox, HOOK);
    mailbox.submitAll(List.of("mail", "expired"));

    nodes.executeBesideTheNodes(
        "UPDATE saga SET deadline_at = '2001-01-01', due_at = deadline_at WHERE " + ofDomain());
    nodes.executeBesideTheNodes(
        "UPDATE schedule SET plan = '2001-01-01T00:00:00Z', starts_at = '2000-01-01',"
            + " decided_through = starts_at, next_at = '2001-01-01', due_at = next_at WHERE "
            + ofDomain());
    nodes.executeBesideTheNodes(
        "UPDATE envelope SET accepted_at = '2000-01-01', expires_at = '2001-01-01' WHERE "
            + expiredEnvelope());
  }

  RestTopic refunds() {
    return refunds;
  }

  RestClient client() {
    return domain.principal(domain.grant("admin", "*")).client();
  }

  int webhookCalls() {
    return receiver.callsTo(HOOK).size();
  }

  /** Completes the saga "paid", which is overdue. */
  void completePaidSaga() {
    String revision = admin.get(path("sagas/paid")).expect(200).text("revision");
    admin
        .with("If-Match", "\"" + revision + "\"")
        .post(path("sagas/paid/complete"), Map.of())
        .expect(200);
  }

  /** Requires that nothing of the work was sent or deleted. */
  void requireWaiting(int earlierWebhookCalls) throws SQLException {
    assertThat(admin.get(path("sagas?overdue=true")).json().findValuesAsText("saga"))
        .containsExactly("paid", "unpaid");
    assertThat(RestTopic.ids(refunds.read(""))).isEmpty();
    assertThat(source.state("forwarded")).isEqualTo("READY");
    assertThat(pushed.state("pushed")).isEqualTo("READY");
    assertThat(target.counter("storedMessages")).isZero();
    assertThat(webhookCalls()).isEqualTo(earlierWebhookCalls);
    assertThat(hasExpiredEnvelope()).isTrue();
    JsonNode status = admin.get("/admin/dispatch").expect(200).json();
    assertThat(status.at("/overdue/sagas").asInt()).isGreaterThanOrEqualTo(2);
    assertThat(status.at("/overdue/schedules").asInt()).isPositive();
    assertThat(status.path("forwards").asInt()).isPositive();
    assertThat(status.path("pushes").asInt()).isPositive();
  }

  /** Waits until all work is done. Returns the events that the sagas have sent. */
  List<JsonNode> awaitDone(int earlierWebhookCalls) {
    await()
        .atMost(LIMIT)
        .untilAsserted(
            () -> {
              assertThat(admin.get(path("sagas?state=RUNNING")).json().path("sagas")).isEmpty();
              assertThat(source.state("forwarded")).isEqualTo("ACKED");
              assertThat(pushed.state("pushed")).isEqualTo("ACKED");
              assertThat(target.counter("storedMessages")).isEqualTo(2);
              assertThat(webhookCalls()).isGreaterThan(earlierWebhookCalls);
              assertThat(hasExpiredEnvelope()).isFalse();
            });
    return refunds.readAll(100);
  }

  /** Deletes the forward, the push and the webhook, so that they do not keep shared nodes busy. */
  @Override
  public void close() {
    try (receiver) {
      admin.delete(source.path() + "/forward");
      admin.delete(pushed.path() + "/push");
      admin.delete(mailbox.path() + "/webhook");
    }
  }

  private boolean hasExpiredEnvelope() throws SQLException {
    try (Connection connection = nodes.openDatabase();
        Statement statement = connection.createStatement();
        ResultSet row =
            statement.executeQuery("SELECT 1 FROM envelope WHERE " + expiredEnvelope())) {
      return row.next();
    }
  }

  private String expiredEnvelope() {
    return "message_id = 'expired' AND mailbox_id = (SELECT id FROM mailbox WHERE %s)"
        .formatted(ofDomain());
  }

  private String ofDomain() {
    return "domain_id = (SELECT id FROM domain WHERE name = '%s')".formatted(domain.domain());
  }

  private String path(String resource) {
    return "/domains/" + domain.domain() + "/" + resource;
  }
}
