package io.restante.test.client.outbox;

import static io.restante.client.outbox.OutboxState.REJECTED;
import static io.restante.test.client.outbox.Outboxes.awaitTransfers;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.restante.client.database.SqliteFile;
import io.restante.client.outbox.Outbox;
import io.restante.mailbox.Submission;
import io.restante.test.mailbox.RestMailbox;
import io.restante.test.proxy.Fault;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.sqlite.SQLiteDataSource;

/** An outbox in a file, and the limits of requests, which are the same on all databases. */
class SqliteOutboxIT extends OutboxContract {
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
