package io.restante.test.client.example;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.restante.client.RestanteClient;
import io.restante.client.database.Sql;
import io.restante.client.database.SqliteFile;
import io.restante.client.outbox.Outbox;
import io.restante.client.outbox.OutboxItem;
import io.restante.client.outbox.OutboxState;
import io.restante.client.worker.ReceivedMessage;
import io.restante.queue.OutgoingMessage;
import io.restante.queue.QueueAddress;
import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.TestServer;
import io.restante.test.queue.RestQueue;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.sqlite.SQLiteDataSource;

/** Runs the examples of the section "Outbox" in the README of the client. */
class OutboxExamplesIT {
  private final RestQueue queue = RestQueue.named(TestDomain.newDomain(), "shipping");
  private final QueueAddress shipping = new QueueAddress(queue.domain(), queue.name());
  private final SQLiteDataSource database = new SQLiteDataSource();
  private final RestanteClient client =
      RestanteClient.builder()
          .endpoint(TestServer.baseUri().toString())
          .token(TestServer::adminToken)
          .build();

  @AfterEach
  void closeClient() {
    client.close();
  }

  @Test
  void anOrderIsShippedAfterItsMissingQueueIsCreated(@TempDir Path directory) throws SQLException {
    Path file = directory.resolve("shop.db");
    database.setUrl("jdbc:sqlite:" + file + "?busy_timeout=60000");
    ConditionFactory patiently = await().atMost(Duration.ofMinutes(1));
    try (Connection connection = SqliteFile.open(file)) {
      Sql sql = new Sql(connection);
      sql.execute("CREATE TABLE orders (id TEXT, shipments INTEGER)");
      Outbox outbox = placeOrder();
      patiently.until(() -> outbox.count(OutboxState.REJECTED) == 1);
      queue.put(Map.of()).expect(201);
      retryRejected(outbox);
      client
          .worker(shipping)
          .handler(
              message -> {
                ship(outbox, message);
                ship(outbox, message);
              })
          .start();
      patiently.until(
          () -> outbox.count(OutboxState.PENDING) == 0 && queue.state("order-17").equals("ACKED"));
      assertThat(sql.number("SELECT shipments FROM orders")).isOne();
    }
  }

  private Outbox placeOrder() throws SQLException {
    Outbox outbox = client.outbox(database).start();

    try (Connection connection = database.getConnection()) {
      connection.setAutoCommit(false);
      insertOrder(connection, "order-17"); // your own SQL
      outbox.send(connection, OutgoingMessage.of(shipping, "order-17", "{\"item\":\"lamp\"}"));
      connection.commit();
    }
    return outbox;
  }

  private void ship(Outbox outbox, ReceivedMessage message) throws SQLException {
    try (Connection connection = database.getConnection()) {
      connection.setAutoCommit(false);
      if (outbox.once(connection, "shipping", message.messageId())) {
        addShipment(connection, message.messageId()); // your own SQL
      }
      connection.commit();
    }
  }

  private static void retryRejected(Outbox outbox) {
    for (OutboxItem item : outbox.list(OutboxState.REJECTED, 0, 100)) {
      if (item.code().equals("NOT_FOUND")) {
        outbox.retry(item.id());
      }
    }
  }

  private static void insertOrder(Connection connection, String id) throws SQLException {
    new Sql(connection).update("INSERT INTO orders VALUES (?, 0)", id);
  }

  private static void addShipment(Connection connection, String id) throws SQLException {
    new Sql(connection).update("UPDATE orders SET shipments = shipments + 1 WHERE id = ?", id);
  }
}
