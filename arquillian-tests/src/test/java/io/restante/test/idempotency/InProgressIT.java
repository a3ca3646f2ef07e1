package io.restante.test.idempotency;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.Reply;
import io.restante.test.harness.RestClient;
import io.restante.test.harness.TestServer;
import io.restante.test.mailbox.RestMailbox;
import io.restante.test.request.Refusals;
import io.restante.test.request.Rows;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A retry while the first request with its key has not ended, for instance because its node hangs
 * before the commit. The test inserts the record of the key in a transaction that it keeps open.
 */
class InProgressIT {

  private static final Map<String, String> ENVELOPE = Map.of("messageId", "m", "body", "");

  private final TestDomain fixture = TestDomain.newDomain();
  private final RestMailbox mailbox = fixture.mailbox();
  private final RestClient caller = fixture.admin().withKey("busy");
  private final String submits = mailbox.path() + "/envelopes";
  private Connection first;

  @BeforeEach
  void openConnection() throws SQLException {
    first = TestServer.openDatabase();
    first.setAutoCommit(false);
  }

  @AfterEach
  void closeConnection() throws SQLException {
    first.rollback();
    first.close();
  }

  @Test
  @Tag("slow")
  void secondRequestReturnsInProgressAndSucceedsLater() throws SQLException {
    holdRecordOf(() -> caller.post(submits, ENVELOPE).expect(201));
    mailbox.drain(1).expect(200);
    mailbox.submit("before").expect(201);
    Map<String, Object> before = Rows.mailbox(mailbox.domain(), mailbox.name());

    Reply second = caller.post(submits, Map.of("messageId", "n", "body", ""));

    Refusals.require(second, 409, "IDEMPOTENCY_IN_PROGRESS");
    assertThat(second.json().path("retryable").asBoolean()).isTrue();
    assertThat(second.header("Retry-After")).isPresent();
    assertThat(Rows.mailbox(mailbox.domain(), mailbox.name())).isEqualTo(before);
    assertThat(mailbox.pendingIds()).containsExactly("before");

    first.rollback();
    Replays.requireFirst(caller.post(submits, Map.of("messageId", "n", "body", "")).expect(201));
  }

  @Test
  void secondRequestWaitsForTheAnswerOfTheFirst() throws SQLException {
    Reply answer = holdRecordOf(() -> caller.post(submits, ENVELOPE).expect(201));

    CompletableFuture<Reply> second = caller.sendAsync("POST", submits, ENVELOPE);
    awaitBlockedInsert();
    first.commit();

    Replays.requireReplay(second.join(), answer);
    assertThat(mailbox.count()).isEqualTo(1);
  }

  @Test
  @Tag("slow")
  void waitingRequestDoesNotBlockOthers() throws SQLException {
    holdRecordOf(() -> caller.post(submits, ENVELOPE).expect(201));
    CompletableFuture<Reply> second = caller.sendAsync("POST", submits, ENVELOPE);
    awaitBlockedInsert();

    List<CompletableFuture<Reply>> others =
        List.of("a", "b", "c").stream()
            .map(
                id ->
                    fixture.admin().sendAsync("POST", submits, Map.of("messageId", id, "body", "")))
            .toList();

    assertThat(others.stream().map(CompletableFuture::join).map(Reply::status)).containsOnly(201);
    Refusals.require(second.join(), 409, "IDEMPOTENCY_IN_PROGRESS");
  }

  @Test
  @Tag("slow")
  void repeatedCreationOfADomainReturnsInProgress() throws SQLException {
    String path = "/domains/" + TestDomain.unique("busy");
    holdRecordOf(() -> caller.put(path, "{}").expect(201));

    Refusals.require(caller.put(path, "{}"), 409, "IDEMPOTENCY_IN_PROGRESS");

    first.rollback();
    Replays.requireFirst(caller.put(path, "{}").expect(200));
  }

  /** Sends the request, deletes its record, and inserts the record again without a commit. */
  private Reply holdRecordOf(Supplier<Reply> request) throws SQLException {
    List<byte[]> before = hashes();
    Reply reply = request.get();
    byte[] hash =
        hashes().stream()
            .filter(candidate -> before.stream().noneMatch(b -> Arrays.equals(b, candidate)))
            .findFirst()
            .orElseThrow();
    execute(
        "CREATE TEMPORARY TABLE held AS SELECT * FROM idempotency_record WHERE key_hash = ?", hash);
    execute("DELETE FROM idempotency_record WHERE key_hash = ?", hash);
    first.commit();
    execute("INSERT INTO idempotency_record SELECT * FROM held WHERE key_hash = ?", hash);
    return reply;
  }

  private static List<byte[]> hashes() {
    return Rows.select("SELECT key_hash FROM idempotency_record").stream()
        .map(row -> (byte[]) row.get("key_hash"))
        .toList();
  }

  private void execute(String sql, byte[] hash) throws SQLException {
    try (PreparedStatement statement = first.prepareStatement(sql)) {
      statement.setBytes(1, hash);
      statement.executeUpdate();
    }
  }

  /** Waits until an insert of the server waits for that of the test. */
  private static void awaitBlockedInsert() {
    Awaitility.await()
        .atMost(Duration.ofSeconds(10))
        .until(
            () ->
                Rows.count(
                        "SELECT count(*) FROM information_schema.processlist"
                            + " WHERE info LIKE 'insert into idempotency_record%'")
                    > 0);
  }
}
