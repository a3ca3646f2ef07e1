package io.restante.test.outbox;

import static org.awaitility.Awaitility.await;

import io.restante.test.fixture.TestDomain;
import io.restante.test.fixture.TestPrincipal;
import io.restante.test.harness.TestServer;
import io.restante.test.mailbox.RestMailbox;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;

/**
 * A dead outbox event on the shared server. It is the acknowledgement of an envelope, and failed
 * because the mailbox of the sender was full for too long. This mailbox has room now, so a retry
 * succeeds. The queue {@code restante.dlq.ack} has the reference of the event.
 */
public final class DeadOutboxEvent {

  private static final Duration LIMIT = Duration.ofMinutes(1);

  private final TestDomain domain = TestDomain.newDomain();
  private final RestMailbox home = domain.mailbox(Map.of("maxPendingCount", 1));

  /** Creates the event. Waits until it is dead and has a reference. */
  public DeadOutboxEvent() throws SQLException {
    RestMailbox held = domain.mailbox(Map.of("acknowledgements", "FINALIZED"));
    home.submit("in-the-way").expect(201);
    TestPrincipal sender =
        domain.principal(
            domain.grant("mailbox:submit", "mailboxes/*"),
            domain.grant("mailbox:receive", "mailboxes/" + home.name()));
    held.as(sender).submit("m1", new byte[0], Map.of("acknowledgeTo", home.name())).expect(201);
    held.acknowledge(sender.id(), "m1");
    await().atMost(LIMIT).until(() -> column("last_error").equals("MAILBOX_FULL"));
    makeTheNextAttemptTheLast();
    BrokerQueue deadLetters = new BrokerQueue("restante.dlq.ack");
    await().atMost(LIMIT).until(() -> deadLetters.list(reference()).size() == 1);
    home.drain(1).expect(200);
  }

  public TestDomain domain() {
    return domain;
  }

  /** Returns the mailbox that the acknowledgement goes to. */
  public RestMailbox home() {
    return home;
  }

  public long id() throws SQLException {
    return Long.parseLong(column("id"));
  }

  /** Returns the filter that finds the reference of the event in a queue of the broker. */
  public String reference() throws SQLException {
    return "id = '" + id() + "'";
  }

  /** Returns a column of the event as text. The text is empty for null. */
  public String column(String column) throws SQLException {
    try (Connection database = TestServer.openDatabase();
        PreparedStatement statement =
            database.prepareStatement(
                "SELECT COALESCE(o."
                    + column
                    + ", '') FROM outbox o JOIN mailbox m ON m.id = o.subject_id AND o.subject_type = 'mailbox'"
                    + " WHERE m.name = ? AND o.event_type = 'ACKNOWLEDGEMENT'")) {
      statement.setString(1, home.name());
      try (ResultSet row = statement.executeQuery()) {
        return row.next() ? row.getString(1) : "";
      }
    }
  }

  private void makeTheNextAttemptTheLast() throws SQLException {
    try (Connection database = TestServer.openDatabase();
        PreparedStatement statement =
            database.prepareStatement(
                "UPDATE outbox SET attempts = 9, available_at = created_at,"
                    + " created_at = created_at - INTERVAL 1 YEAR WHERE id = ?"
                    + " AND state = 'PENDING' AND lease_until IS NULL")) {
      statement.setLong(1, id());
      // The event has a lease during an attempt. So this waits until the attempt has ended.
      await().atMost(LIMIT).until(() -> statement.executeUpdate() == 1);
    }
  }
}
