package io.restante.test.durability;

import static io.restante.test.durability.TroubledDatabaseIT.assertQuiet;
import static io.restante.test.durability.TroubledDatabaseIT.assertUnavailable;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.OnOwnServer;
import io.restante.test.harness.OwnServer;
import io.restante.test.harness.Reply;
import io.restante.test.harness.ServerLog;
import io.restante.test.mailbox.RestMailbox;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A database whose disk is full refuses writes, loses nothing, and accepts writes again as soon as
 * it has room.
 */
@Tag("system")
@OnOwnServer
class FullDatabaseIT {

  private static final Duration LIMIT = Duration.ofMinutes(1);
  private static final byte[] BODY = new byte[4_000];

  /**
   * Uses one client only, because MariaDB 11.4.5 aborts if others take the room that it needs to
   * roll back.
   */
  @Test
  void fullDatabaseRefusesWritesUntilItHasRoom() throws SQLException {
    try (OwnServer own =
        OwnServer.builder()
            // One file of limited size for all tables acts like a disk of that size.
            .databaseOption("--innodb-file-per-table=0")
            .databaseOption("--innodb-data-file-path=ibdata1:12M:autoextend:max:40M")
            .start()) {
      long pid = own.node(0).pid();
      TestDomain domain = TestDomain.newDomain(own.admin(0));
      RestMailbox mailbox = domain.mailbox();
      RestMailbox receiving = mailbox.as(domain.receiver());
      mailbox.submit("before", BODY).expect(201);
      List<String> accepted = new ArrayList<>(List.of("before"));
      ServerLog log = ServerLog.fromNow(own);

      fill(own);
      String refusedId = submitUntilRefused(mailbox, accepted);
      assertUnavailable(mailbox.submit(refusedId, BODY));

      assertThat(receiving.pendingIds()).isEqualTo(accepted);
      assertThat(stored(own, mailbox).assertSound().rows()).hasSameSizeAs(accepted);

      makeRoom(own);
      await().atMost(LIMIT).until(() -> mailbox.submit(refusedId, BODY).status() == 201);
      accepted.add(refusedId);
      assertThat(mailbox.pendingIds()).isEqualTo(accepted);
      stored(own, mailbox).assertSound();
      assertQuiet(log);
      assertThat(log.lines()).anyMatch(line -> line.contains("failed: database error"));
      assertThat(own.node(0).pid()).isEqualTo(pid);
    }
  }

  /** Submits envelopes until one is refused, and returns its message id. */
  private static String submitUntilRefused(RestMailbox mailbox, List<String> accepted) {
    for (int i = 0; ; i++) {
      String messageId = "message-" + i;
      Reply reply = mailbox.submit(messageId, BODY);
      if (reply.status() != 201) {
        assertUnavailable(reply);
        return messageId;
      }
      accepted.add(messageId);
    }
  }

  /** Fills the database with rows so small that MariaDB needs no room to roll the last one back. */
  private static void fill(OwnServer own) throws SQLException {
    try (Connection connection = own.openDatabase();
        Statement statement = connection.createStatement()) {
      statement.execute("CREATE TABLE filler (body VARBINARY(4000))");
      while (true) {
        statement.execute("INSERT INTO filler VALUES (REPEAT('x', 4000))");
      }
    } catch (SQLException full) {
      assertThat(full.getErrorCode()).isEqualTo(1114);
    }
  }

  /** Drops the filler. InnoDB frees its pages soon afterwards. */
  private static void makeRoom(OwnServer own) throws SQLException {
    try (Connection connection = own.openDatabase();
        Statement statement = connection.createStatement()) {
      statement.execute("DROP TABLE filler");
    }
  }

  private static StoredMailbox stored(OwnServer own, RestMailbox mailbox) throws SQLException {
    try (Connection connection = own.openDatabase()) {
      return StoredMailbox.read(connection, mailbox.domain(), mailbox.name());
    }
  }
}
