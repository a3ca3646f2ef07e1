package io.restante.test.client.outbox;

import static io.restante.test.client.outbox.Outboxes.awaitCount;
import static io.restante.test.client.outbox.Outboxes.awaitTransfers;
import static io.restante.test.client.outbox.Outboxes.eventually;

import io.restante.client.RestanteClient;
import io.restante.client.outbox.Outbox;
import io.restante.client.outbox.OutboxState;
import io.restante.mailbox.MailboxAddress;
import io.restante.mailbox.Submission;
import io.restante.queue.OutgoingMessage;
import io.restante.queue.QueueAddress;
import io.restante.topic.EventDetails;
import io.restante.topic.OutgoingEvent;
import io.restante.topic.TopicAddress;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Map;

/**
 * A program that a {@link Release} runs with its own jars. So it may use only the API of the last
 * release.
 */
public final class ReleasedProgram implements AutoCloseable {
  static final String PAYLOAD = "{\"text\":\"ü📦 'a' \\\\ \\n\"}";

  private final RestanteClient client;
  private final ApplicationDatabase database;
  private final String domain;
  private volatile String token;

  public ReleasedProgram(String endpoint, String token, String database, String domain) {
    this.token = token;
    this.client = RestanteClient.builder().endpoint(endpoint).token(() -> this.token).build();
    this.database = new ApplicationDatabase(database);
    this.domain = domain;
  }

  /** Sends the message {@code released} to the queue {@code plain}. */
  public void send() throws SQLException {
    Outbox outbox = database.outbox(client).start();
    outbox.send(message("plain", "released"));
    awaitTransfers(outbox);
  }

  /** Leaves items of each state and of each kind, and one effect. */
  public void writeFixture() throws SQLException {
    Outbox outbox = database.outbox(client).start();
    MailboxAddress bob = new MailboxAddress(domain, "bob");
    outbox.send(message("plain", "rejected"));
    outbox.send(Submission.of(bob, "sent", new byte[] {1}).acknowledgedTo("own"));
    awaitCount(outbox, OutboxState.REJECTED, 1);
    awaitCount(outbox, OutboxState.SENT, 1);

    // The server refuses this token, so the further items stay pending.
    token = "rst_unknown";
    try (Connection connection = database.begin()) {
      outbox.once(connection, "ship", "order-17");
      outbox.send(
          connection,
          message("ordered", "first")
              .withOrderingKey("k")
              .withHeaders(Map.of("region", "eu"))
              .withNotBefore(Instant.parse("2020-01-01T00:00:00Z"))
              .withExpiresAt(Instant.parse("2999-01-01T00:00:00Z")));
      outbox.send(connection, message("ordered", "second").withOrderingKey("k"));
      outbox.send(
          connection,
          new OutgoingEvent(
              new TopicAddress(domain, "events"),
              "event",
              "placed",
              "k",
              PAYLOAD,
              Map.of("region", "eu"),
              new EventDetails(2, Instant.parse("2020-01-01T00:00:00Z"), "correlation", "cause"),
              new OutgoingEvent.Expected(0L, null),
              null,
              null,
              null));
      outbox.send(
          connection,
          new Submission(
              bob, "pending", new byte[] {0, -1}, 1, "image/png", 3_600L, null, true, null, null));
      outbox.send(
          connection,
          new Submission(
              new MailboxAddress(domain, "carol"),
              "job",
              new byte[] {2},
              1,
              null,
              null,
              null,
              true,
              "reports",
              "key"));
      connection.commit();
    }
    eventually().until(() -> outbox.list(OutboxState.PENDING, 0, 1).get(0).attempts() > 0);
  }

  @Override
  public void close() {
    client.close();
  }

  private OutgoingMessage message(String queue, String id) {
    return OutgoingMessage.of(new QueueAddress(domain, queue), id, PAYLOAD);
  }
}
