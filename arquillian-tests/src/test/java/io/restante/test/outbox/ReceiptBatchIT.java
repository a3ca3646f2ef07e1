package io.restante.test.outbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.TestServer;
import io.restante.test.mailbox.RestMailbox;
import io.restante.test.request.Rows;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Acknowledgement envelopes share their message and their transactions, but not their failures. */
@Tag("slow")
class ReceiptBatchIT {
  private static final Duration LIMIT = Duration.ofMinutes(1);
  private static final String QUEUE = "restante.ack";

  private static final String OF_DOMAIN =
      " o.event_type = 'ACKNOWLEDGEMENT' AND o.subject_id IN"
          + " (SELECT m.id FROM mailbox m JOIN domain d ON d.id = m.domain_id WHERE d.name = ?)";

  private final TestDomain domain = TestDomain.newDomain();
  private final String sender = domain.admin().get("/whoami").text("principalId");
  private final RestMailbox held = domain.mailbox(Map.of("acknowledgements", "FINALIZED"));
  private final RestMailbox backend = domain.mailbox();

  @AfterEach
  void deleteEvents() {
    Rows.change("DELETE o FROM outbox o WHERE" + OF_DOMAIN, domain.domain());
  }

  @Test
  void badEventsInABatchOf500CostTheOthersNoAttempt() {
    RestMailbox full = domain.mailbox(Map.of("maxPendingCount", 1));
    full.submit("in-the-way").expect(201);
    BrokerQueue broker = new BrokerQueue(QUEUE);
    TestServer.management().switchJmsQueue("pause", QUEUE);
    try {
      finalizeFor(full, List.of("refused"));
      finalizeFor(backend, List.of("unreadable", "unstorable"));
      for (int from = 0; from < 497; from += 100) {
        finalizeFor(
            backend,
            IntStream.range(from, Math.min(497, from + 100)).mapToObj(i -> "m" + i).toList());
      }
      awaitEvents("o.state = 'PUBLISHED'", 500);
      change("o.detail = '{}'", "o.detail LIKE '%unreadable%'");
      change(
          "o.detail = REPLACE(o.detail, 'unstorable', REPEAT('x', 200))",
          "o.detail LIKE '%unstorable%'");
      broker.remove("eventId > 0");
      change("o.state = 'PENDING', o.attempts = 0, o.available_at = o.created_at", "TRUE");
      awaitEvents("o.state = 'PUBLISHED'", 500);
      await().atMost(LIMIT).until(() -> !broker.list("eventId > 0").isEmpty());
      assertThat(broker.list("eventId > 0")).hasSize(1);
    } finally {
      TestServer.management().switchJmsQueue("resume", QUEUE);
    }

    awaitEvents("o.state = 'DONE'", 497);

    assertThat(events("o.state = 'DONE' AND o.attempts = 1")).isEqualTo(497);
    assertThat(backend.count()).isEqualTo(497);
    awaitEvents("o.last_error = 'MAILBOX_FULL'", 1);
    awaitEvents("o.last_error = 'INTERNAL'", 2);
  }

  /** There are more messages for the locked mailbox than the consumer has sessions. */
  @Test
  void lockedMailboxDelaysNoOther() throws SQLException {
    RestMailbox locked = domain.mailbox();
    Object id = Rows.mailbox(domain.domain(), locked.name()).get("id");
    try (Connection application = TestServer.openDatabase();
        Statement statement = application.createStatement()) {
      List<String> ids = IntStream.range(0, 20).mapToObj(i -> "locked" + i).toList();
      submit(locked, ids);
      application.setAutoCommit(false);
      statement.execute("SELECT id FROM mailbox WHERE id = " + id + " FOR UPDATE");

      for (int i = 0; i < ids.size(); i++) {
        held.acknowledge(sender, ids.get(i));
        finalizeFor(backend, List.of("m" + i));
        long arrived = i + 1L;
        await().pollDelay(Duration.ZERO).atMost(LIMIT).until(() -> backend.count() == arrived);
      }

      assertThat(events("o.state = 'DONE' AND o.attempts = 1")).isEqualTo(20);
      application.rollback();
    }
    await().atMost(LIMIT).until(() -> locked.count() == 20);
  }

  private void finalizeFor(RestMailbox target, List<String> ids) {
    submit(target, ids);
    held.acknowledge(sender, ids.toArray(String[]::new));
  }

  private void submit(RestMailbox target, List<String> ids) {
    Map<String, String> fields = Map.of("mailbox", held.name(), "acknowledgeTo", target.name());
    List<Map<String, Object>> items =
        ids.stream().map(id -> RestMailbox.envelope(id, new byte[1], fields)).toList();
    domain
        .admin()
        .post("/domains/" + domain.domain() + "/envelopes", Map.of("items", items))
        .expect(200);
  }

  private void change(String assignments, String condition) {
    Rows.change(
        "UPDATE outbox o SET " + assignments + " WHERE " + condition + " AND" + OF_DOMAIN,
        domain.domain());
  }

  private void awaitEvents(String condition, long wanted) {
    await().atMost(LIMIT).until(() -> events(condition), count -> count == wanted);
  }

  private long events(String condition) {
    return Rows.count(
        "SELECT COUNT(*) FROM outbox o WHERE " + condition + " AND" + OF_DOMAIN, domain.domain());
  }
}
