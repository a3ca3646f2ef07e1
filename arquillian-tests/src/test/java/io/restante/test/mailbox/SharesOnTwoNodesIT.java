package io.restante.test.mailbox;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.restante.test.durability.Clients;
import io.restante.test.fixture.TestDomain;
import io.restante.test.fixture.TestPrincipal;
import io.restante.test.harness.OnTwoNodes;
import io.restante.test.harness.OwnServer;
import io.restante.test.harness.Reply;
import io.restante.test.harness.RestClient;
import io.restante.test.harness.Together;
import io.restante.test.harness.TwoNodes;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Senders race for their shares, while envelopes are discarded and expire. */
@OnTwoNodes
class SharesOnTwoNodesIT {
  private static final int SENDERS = 20;
  private static final int QUOTA = 50;
  private static final int SHARE = 3;
  private static final int BYTES_SHARE = 200;

  /** A look from outside would miss a short excess, so the database checks each insert. */
  private static final String WATCH =
      """
      CREATE TRIGGER restante.watch_shares AFTER INSERT ON restante.envelope FOR EACH ROW
        INSERT INTO shop.taken SELECT COUNT(*), SUM(sender = NEW.sender),
            SUM(IF(sender = NEW.sender, body_bytes, 0))
          FROM restante.envelope WHERE mailbox_id = NEW.mailbox_id
            AND mailbox_id = (SELECT id FROM restante.mailbox WHERE name = '%s')
      """;

  private final OwnServer own = TwoNodes.running();
  private final TestDomain domain = TestDomain.newDomain(own.admin(0));
  private final RestMailbox mailbox =
      domain.mailbox(
          Map.of(
              "maxPendingCount",
              QUOTA,
              "maxPendingCountPerSender",
              SHARE,
              "maxPendingBytesPerSender",
              BYTES_SHARE));
  private final AtomicLong accepted = new AtomicLong();
  private final AtomicLong discarded = new AtomicLong();

  @AfterEach
  void stopWatching() throws SQLException {
    own.administerDatabase("DROP TRIGGER IF EXISTS restante.watch_shares");
    own.administerDatabase("DROP TABLE IF EXISTS shop.taken");
    moveClocks(Duration.ZERO);
  }

  @Test
  void noShareAndNoQuotaIsEverExceeded() throws SQLException {
    List<TestPrincipal> senders = Stream.generate(domain::sender).limit(SENDERS).toList();
    own.administerDatabase("CREATE TABLE shop.taken (total INT, envelopes INT, bytes INT)");
    own.administerDatabase(WATCH.formatted(mailbox.name()));

    try (Clients clients = new Clients()) {
      for (int node = 0; node < 2; node++) {
        RestClient admin = own.admin(node);
        senders.forEach(sender -> clients.repeat(() -> submit(admin.withToken(sender.token()))));
      }
      clients.await(() -> accepted.get() >= QUOTA);
      for (int round = 1; round <= 4; round++) {
        moveClocks(Duration.ofMinutes(2L * round));
        Together.call(2, node -> discardSome(mailbox.as(own.admin(node))));
      }
      clients.finish();
    }

    try (Connection database = own.openDatabase();
        Statement statement = database.createStatement();
        ResultSet most =
            statement.executeQuery(
                "SELECT MAX(total), MAX(envelopes), MAX(bytes) FROM shop.taken")) {
      most.next();
      assertThat(List.of(most.getInt(1), most.getInt(2))).containsExactly(QUOTA, SHARE);
      assertThat(most.getInt(3)).isBetween(BYTES_SHARE / 2, BYTES_SHARE);
    }
    JsonNode state = mailbox.get().json();
    long expired = state.path("expiredCount").asLong();
    assertThat(List.of(expired, discarded.get())).doesNotContain(0L);
    assertThat(state.path("pendingCount").asLong() + expired + discarded.get())
        .isEqualTo(accepted.get());
    mailbox.requireConsistent();
  }

  private void submit(RestClient sender) {
    byte[] body = new byte[ThreadLocalRandom.current().nextInt(100)];
    Reply reply = mailbox.as(sender).submit(TestDomain.unique("m"), body, Map.of("ttlSeconds", 60));
    if (!reply.code().equals("MAILBOX_FULL")) {
      reply.expect(201);
      accepted.incrementAndGet();
    }
  }

  private long discardSome(RestMailbox onNode) {
    for (int i = 0; i < 10; i++) {
      for (JsonNode largest : onNode.senders("limit=2").expect(200).json().path("senders")) {
        Reply batch =
            onNode.discardOf(
                largest.path("sender").asText(), 0, largest.path("lastSequence").asLong());
        discarded.addAndGet(batch.expect(200).json().path("discarded").asLong());
      }
    }
    return discarded.get();
  }

  private void moveClocks(Duration offset) {
    own.setClockOffset(0, offset);
    own.setClockOffset(1, offset);
  }
}
