package io.restante.test.client.outbox;

import static io.restante.test.client.outbox.Outboxes.eventually;

import io.restante.client.RestanteClient;
import io.restante.client.outbox.Outbox;
import io.restante.client.outbox.OutboxBuilder;
import io.restante.client.outbox.OutboxItem;
import io.restante.client.outbox.OutboxState;
import io.restante.mailbox.MailboxAddress;
import io.restante.mailbox.Submission;
import io.restante.queue.OutgoingMessage;
import io.restante.queue.QueueAddress;
import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.TestServer;
import io.restante.test.mailbox.RestMailbox;
import io.restante.test.proxy.FaultProxy;
import io.restante.test.queue.RestQueue;
import java.net.URI;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

/** An empty database, a queue, and a client behind a proxy, for one test. */
abstract class OutboxCase {
  /** No test lasts until such a wait ends. */
  static final Duration FOREVER = Duration.ofMinutes(5);

  final TestDomain domain = TestDomain.newDomain();
  final RestQueue queue = RestQueue.in(domain, Map.of());
  ApplicationDatabase database;
  FaultProxy proxy;
  RestanteClient client;

  abstract ApplicationDatabase emptyDatabase() throws SQLException;

  @BeforeEach
  void connect() throws Exception {
    database = emptyDatabase();
    proxy = FaultProxy.to(TestServer.baseUri());
    client = clientOf(proxy.uri());
  }

  @AfterEach
  void disconnect() {
    client.close();
    proxy.close();
  }

  static RestanteClient clientOf(URI endpoint) {
    String token = TestServer.adminToken();
    return RestanteClient.builder().endpoint(endpoint.toString()).token(() -> token).build();
  }

  final OutboxBuilder outbox() throws SQLException {
    return database.outbox(client);
  }

  final OutgoingMessage message(String id) {
    return message(queue, id, 1);
  }

  static OutgoingMessage message(RestQueue target, String id, int size) {
    return OutgoingMessage.of(
        new QueueAddress(target.domain(), target.name()), id, '"' + "x".repeat(size) + '"');
  }

  static MailboxAddress address(RestMailbox mailbox) {
    return new MailboxAddress(mailbox.domain(), mailbox.name());
  }

  static Submission envelope(RestMailbox target, String id) {
    return Submission.of(address(target), id, new byte[] {1});
  }

  final void commit(Outbox outbox, OutgoingMessage... messages) throws SQLException {
    try (Connection connection = database.begin()) {
      for (OutgoingMessage message : messages) {
        outbox.send(connection, message);
      }
      connection.commit();
    }
  }

  final boolean once(Outbox outbox, String scope, String id) throws SQLException {
    try (Connection connection = database.begin()) {
      boolean first = outbox.once(connection, scope, id);
      connection.commit();
      return first;
    }
  }

  static OutboxItem awaitFailure(Outbox outbox, OutboxState state, String code) {
    return eventually()
        .until(
            () -> outbox.list(state, 0, 1),
            items -> !items.isEmpty() && code.equals(items.get(0).code()))
        .get(0);
  }
}
