package io.restante.test.retention;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.restante.test.durability.StoredMailbox;
import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.HeldMoment;
import io.restante.test.harness.OwnServer;
import io.restante.test.mailbox.RestMailbox;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Map;

/** A retention change that waits in a batch. It must continue after the kill. */
public final class RetentionMoment implements HeldMoment, AutoCloseable {
  private static final int ENVELOPES = 5_000;

  /** The sequence of the envelope that the test locks. It is in the third batch of 500. */
  private static final int HELD = 1_300;

  private final OwnServer own;
  private final Changes changes;
  private final RestMailbox mailbox;
  private final Connection holder;
  private JsonNode preview;

  public RetentionMoment(OwnServer own) throws SQLException {
    this.own = own;
    changes = new Changes(own.admin(0));
    mailbox = TestDomain.newDomain(own.admin(0)).mailbox(Map.of("maxPendingCount", 2 * ENVELOPES));
    holder = own.openDatabase();
  }

  @Override
  public void reach() throws SQLException {
    Changes.submit(mailbox, "old", ENVELOPES, Map.of());
    try (Statement statement = holder.createStatement()) {
      long mailboxId = idOf(mailbox, statement);
      statement.execute(
          "UPDATE envelope SET accepted_at = accepted_at - INTERVAL 2 HOUR,"
              + " expires_at = expires_at - INTERVAL 2 HOUR WHERE mailbox_id = "
              + mailboxId);
      Changes.submit(mailbox, "young", 100, Map.of());
      preview = changes.preview(mailbox.domain(), "*", 3_600);

      holder.setAutoCommit(false);
      statement.execute(
          "SELECT sequence FROM envelope WHERE mailbox_id = %d AND sequence = %d FOR UPDATE"
              .formatted(mailboxId, HELD));
    }
    changes.apply(preview).expect(202);
    await()
        .atMost(Duration.ofSeconds(30))
        .until(() -> changes.get(preview).path("removed").path("count").asInt() == 1_000);
  }

  @Override
  public void whileDown() throws SQLException {
    holder.rollback();
    StoredMailbox killed = stored(own, mailbox).assertCountersEqualRows();
    assertThat(killed.pendingCount()).isEqualTo(ENVELOPES - 1_000 + 100);
  }

  @Override
  public void verify() throws SQLException {
    JsonNode end = changes.awaitEnd(preview);
    assertThat(end.path("removed").path("count").asInt()).isEqualTo(ENVELOPES);
    assertThat(end.path("removed").path("bytes").asLong())
        .isEqualTo(preview.path("remove").path("bytes").asLong());
    assertThat(end.path("shortened").path("count").asInt()).isEqualTo(100);
    assertThat(stored(own, mailbox).assertCountersEqualRows().pendingCount()).isEqualTo(100);
  }

  @Override
  public void close() throws SQLException {
    holder.close();
  }

  private static long idOf(RestMailbox mailbox, Statement statement) throws SQLException {
    try (ResultSet row =
        statement.executeQuery(
            "SELECT id FROM mailbox WHERE name = '%s'".formatted(mailbox.name()))) {
      row.next();
      return row.getLong(1);
    }
  }

  private static StoredMailbox stored(OwnServer own, RestMailbox mailbox) throws SQLException {
    try (Connection database = own.openDatabase()) {
      return StoredMailbox.read(database, mailbox.domain(), mailbox.name());
    }
  }
}
