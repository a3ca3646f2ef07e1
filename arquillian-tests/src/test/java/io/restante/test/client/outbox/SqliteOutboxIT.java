package io.restante.test.client.outbox;

import static io.restante.client.outbox.OutboxState.REJECTED;
import static io.restante.test.client.outbox.Outboxes.awaitTransfers;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import io.restante.client.database.SqliteFile;
import io.restante.client.outbox.Outbox;
import io.restante.mailbox.Submission;
import io.restante.queue.Delivery;
import io.restante.queue.QueueAddress;
import io.restante.queue.ReceiveRequest;
import io.restante.queue.Subqueue;
import io.restante.test.mailbox.RestMailbox;
import io.restante.test.proxy.Fault;
import io.restante.test.queue.RestQueue;
import io.restante.topic.PublishedEvent;
import io.restante.topic.TopicAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.sqlite.SQLiteDataSource;

/** An outbox in a file, and the limits of requests, which are the same on all databases. */
class SqliteOutboxIT extends ReplaceKeysContract {
  private static final int MIB = 1024 * 1024;

  @TempDir private Path directory;

  @Override
  ApplicationDatabase emptyDatabase() {
    return ApplicationDatabase.fileIn(directory);
  }

  @Override
  String product() {
    return "sqlite";
  }

  @Override
  void dumpTo(Path file) throws Exception {
    print(file, "sqlite3", database.location(), ".dump");
  }

  /** Replaces the file. The driver runs several statements only as an update. */
  @Override
  void restoreFrom(Path file) throws Exception {
    database = new ApplicationDatabase(directory.resolve("restored.db").toString());
    try (Connection connection = SqliteFile.open(Path.of(database.location()));
        Statement statement = connection.createStatement()) {
      statement.executeUpdate(Files.readString(file));
    }
  }

  /**
   * These releases have the tables of release 2. Their fixtures have pending items with the fields
   * that were added since: from release 5 on a replace key, and from release 6 on {@code wake}.
   */
  @ParameterizedTest
  @ValueSource(strings = {"448516b9", "915ec8f3", "bc8a6412", "e6e9647f"})
  @Tag("thorough")
  void deliversTheItemsOfLaterReleases(String release) throws Exception {
    restore(new Release(release));
    createTargets(domain);
    RestQueue.named(domain, "plain").put(Map.of()).expect(201);

    awaitTransfers(outbox().start());

    QueueAddress plain = new QueueAddress(domain.domain(), "plain");
    assertThat(client.queues().receive(plain, ReceiveRequest.of(10), Duration.ZERO))
        .extracting(
            Delivery::messageId, Delivery::payload, Delivery::contentType, Delivery::subqueue)
        .containsExactlyInAnyOrder(
            tuple("bytes", "\"AP8=\"", "image/png", new Subqueue(7, "acme")),
            tuple("replaceable", "1", null, Subqueue.PLAIN));
    PublishedEvent event =
        client.topics().findEvent(new TopicAddress(domain.domain(), "events"), 1).orElseThrow();
    assertThat(event.payload()).isEqualTo("\"ü\"");
    assertThat(event.contentType()).startsWith("text/plain");
    assertThat(domain.mailboxNamed("bob").pendingIds()).containsExactly("quiet");
  }

  @Test
  void theFileIsPrivateAndFlushesEachCommit() throws Exception {
    assertThat(database.column("PRAGMA journal_mode")).containsExactly("wal");
    assertThat(database.column("PRAGMA synchronous")).containsExactly("2");
    assertThat(Files.getPosixFilePermissions(Path.of(database.location())))
        .isEqualTo(PosixFilePermissions.fromString("rw-------"));
  }

  @Test
  @Tag("slow")
  void aSendThatWaitsForTheLockOfItsCallerNamesTheRemedy() throws SQLException {
    SQLiteDataSource impatient = new SQLiteDataSource();
    impatient.setUrl("jdbc:sqlite:" + database.location() + "?busy_timeout=200&journal_mode=WAL");
    Outbox outbox = client.outbox(impatient).start();
    try (Connection connection = database.begin()) {
      outbox.send(connection, message("a"));

      assertThatThrownBy(() -> outbox.send(message("b")))
          .hasMessageContaining("pass its connection");
    }
  }

  @Test
  @Tag("thorough")
  void theLargestEnvelopeHasItsOwnRequest() throws SQLException {
    RestMailbox mailbox = domain.mailbox(Map.of("maxEnvelopeBytes", 4 * MIB));
    Outbox outbox = outbox().start();
    try (Connection connection = database.begin()) {
      outbox.send(connection, envelope(mailbox, "small"));
      outbox.send(connection, Submission.of(address(mailbox), "large", new byte[4 * MIB]));
      connection.commit();
    }
    awaitTransfers(outbox);
    assertThat(mailbox.count()).isEqualTo(2);
    assertThat(proxy.requests()).isGreaterThan(1);
    assertThatThrownBy(() -> outbox.send(message(queue, "larger", 6 * MIB)))
        .isInstanceOf(IllegalArgumentException.class);
  }

  @Test
  void rejectsOnlyTheItemThatMakesWholeRequestsFail() throws SQLException {
    proxy.always(
        request -> {
          int bytes =
              Integer.parseInt(request.exchange().getRequestHeaders().getFirst("Content-Length"));
          (bytes > 5000 ? Fault.answer(413, "") : Fault.NONE).apply(request);
        });
    Outbox outbox = outbox().start();
    commit(outbox, message("a"), message(queue, "large", 5000), message("b"));
    awaitTransfers(outbox);
    assertThat(queue.drain()).containsExactly("a", "b");
    assertThat(awaitFailure(outbox, REJECTED, "HTTP_413").itemId()).isEqualTo("large");
  }
}
