package io.restante.test.durability;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.restante.test.fixture.TestDomain;
import io.restante.test.fixture.TestPrincipal;
import io.restante.test.harness.FaultServer;
import io.restante.test.harness.Metrics;
import io.restante.test.harness.OnFaultServer;
import io.restante.test.harness.OwnServer;
import io.restante.test.harness.Reply;
import io.restante.test.harness.RestClient;
import io.restante.test.harness.ServerLog;
import io.restante.test.mailbox.RestMailbox;
import io.restante.test.queue.RestQueue;
import io.restante.test.record.RestCollection;
import io.restante.test.request.Refusals;
import io.restante.test.route.ScheduleCalls;
import io.restante.test.topic.RestTopic;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * A database that refuses writes, or that was restored from a backup. A refused write returns an
 * error and stores nothing. Reads succeed. Writes succeed again as soon as the database accepts
 * them. {@link FullDatabaseIT} tests a full disk.
 */
@Tag("system")
@OnFaultServer
@Isolated
class TroubledDatabaseIT {

  private static final Duration LIMIT = Duration.ofMinutes(1);

  /**
   * The limit for the log while thousands of requests are refused. Each background task has its own
   * line, at once and then every ten seconds.
   */
  private static final int MAX_LINES_IN_TEN_SECONDS = 60;

  private static final String QUOTED = "quoted-by-the-database";

  /**
   * Refuses each change of two events, and the result of a third one. Events of earlier tests pass,
   * because their failures would fill the log.
   */
  private static final String OWN_EVENTS =
      "OLD.detail = '{}' OR OLD.detail = '{ }'"
          + " AND (NEW.finished_at IS NOT NULL OR NEW.last_error IS NOT NULL)";

  private final OwnServer own = FaultServer.running();

  @Test
  void readOnlyDatabaseRefusesWritesAndAllowsReads() throws SQLException {
    long pid = own.node(0).pid();
    TestDomain domain = TestDomain.newDomain(own.admin(0));
    RestMailbox mailbox = domain.mailbox();
    mailbox.submit("before").expect(201);
    RestMailbox unauthorized = mailbox.as(domain.principal());
    RestMailbox receiving = mailbox.as(domain.receiver());
    try (Traffic traffic = Traffic.on(own)) {
      traffic.awaitProgress();
      double splits = splits();
      ServerLog log = ServerLog.fromNow(own);

      own.administerDatabase("SET GLOBAL read_only = 1");
      traffic.awaitRefusals();

      JsonNode ready = awaitReadiness(503).json();
      assertThat(ready.path("checks").get(0).path("name").asText()).isEqualTo("database");
      assertThat(ready.path("checks").get(0).path("status").asText()).isEqualTo("DOWN");
      assertThat(ready.path("checks").get(0).path("detail").asText()).isEqualTo("read-only");
      Reply refused = own.admin(0).put("/domains/" + TestDomain.unique("domain"), Map.of());
      assertUnavailable(refused);
      assertThat(receiving.pendingIds()).containsExactly("before");
      assertUnavailable(unauthorized.pull(""));
      assertThat(mailbox.as(RestClient.at(own.baseUri(0))).pull("").status()).isEqualTo(401);
      assertUnavailable(own.admin(0).post("/admin/outbox/1/retry", Map.of()));
      traffic.awaitRefusals();
      assertThat(traffic.observations().counts()).doesNotContainKey("UNKNOWN_OUTCOME");
      assertThat(splits()).as("batches split").isEqualTo(splits);

      own.administerDatabase("SET GLOBAL read_only = 0");
      traffic.awaitProgress();
      assertQuiet(log);
      assertThat(log.lines()).noneMatch(line -> line.contains("ARJUNA012091"));
      traffic.finish();
      traffic.assertNothingLost(own);
      assertOutageEnds(log);
    } finally {
      own.administerDatabase("SET GLOBAL read_only = 0");
    }
    awaitReadiness(200);
    assertThat(own.node(0).pid()).isEqualTo(pid);
  }

  /**
   * MariaDB may quote stored values in its error messages. The test causes errors in a consumer, in
   * a request, in the dispatch of events, and in the timer that reconciles events.
   */
  @Test
  void errorMessagesOfTheDatabaseAreNotLogged() throws SQLException {
    RestMailbox mailbox = TestDomain.newDomain(own.admin(0)).mailbox();
    ServerLog log = ServerLog.fromNow(own);
    try (Connection connection = own.openDatabase();
        Statement statement = connection.createStatement()) {
      for (String table : List.of("mailbox", "outbox")) {
        statement.execute(
            """
            CREATE TRIGGER refuse_%1$s BEFORE UPDATE ON %1$s FOR EACH ROW
              IF %3$s THEN SIGNAL SQLSTATE '45000' SET MESSAGE_TEXT = 'refused ''%2$s'''; END IF
            """
                .formatted(
                    table,
                    QUOTED,
                    table.equals("outbox") ? OWN_EVENTS : "OLD.name = '" + mailbox.name() + "'"));
      }
      try {
        statement.execute(
            """
            INSERT INTO outbox (event_type, version, subject_type, subject_id, detail, state,
              created_at, available_at, attempts)
              VALUES ('ACKNOWLEDGEMENT', 1, 'mailbox', 1, '{ }', 'PENDING', UTC_TIMESTAMP(3), UTC_TIMESTAMP(3), 0)
            """);
        await()
            .atMost(LIMIT)
            .untilAsserted(
                () ->
                    assertThat(log.lines())
                        .anyMatch(line -> line.contains("A consumer of outbox events failed")));
        statement.execute(
            """
            INSERT INTO outbox (event_type, version, subject_type, subject_id, detail, state,
              created_at, available_at, attempts)
              VALUES ('ACKNOWLEDGEMENT', 1, 'mailbox', 1, '{}', 'PENDING', UTC_TIMESTAMP(3), UTC_TIMESTAMP(3), 0),
                ('ACKNOWLEDGEMENT', 1, 'mailbox', 1, '{}', 'PUBLISHED', UTC_TIMESTAMP(3), UTC_TIMESTAMP(3), 1)
            """);
        Reply refused =
            own.admin(0)
                .put(
                    "/domains/" + mailbox.domain() + "/mailboxes/" + mailbox.name(),
                    Map.of("maxPendingCount", 7));
        assertThat(refused.status()).as("%s", refused).isEqualTo(500);
        await().atMost(LIMIT).until(() -> hasFailedTimer(log));
      } finally {
        statement.execute("DELETE FROM outbox WHERE detail IN ('{}', '{ }')");
        statement.execute("DROP TRIGGER IF EXISTS refuse_mailbox");
        statement.execute("DROP TRIGGER IF EXISTS refuse_outbox");
      }
    }
    assertThat(log.lines()).noneMatch(line -> line.contains(QUOTED));
    assertQuiet(log);
  }

  /** Follows the steps of docs/operations/backup.md, with a dump that is a week old. */
  @Test
  void envelopesFinalizedAfterABackupReappearAfterItsRestore(@TempDir Path directory)
      throws SQLException {
    Path dump = directory.resolve("restante.sql");
    TestDomain domain = TestDomain.newDomain(own.admin(0));
    RestMailbox mailbox = domain.mailbox();
    TestPrincipal sender = domain.sender();
    DeduplicatingReceiver receiver = new DeduplicatingReceiver(mailbox.as(domain.receiver()));
    mailbox.as(sender).submitAll(List.of("one", "two", "three", "four", "expires"));
    receiver.read();
    RestQueue queue = RestQueue.in(domain, Map.of());
    queue.enqueueAll(List.of("m1", "m2"));
    RestTopic topic = RestTopic.in(domain, Map.of());
    RestTopic emptyTopic = RestTopic.in(domain, Map.of());
    topic.publish("kept").expect(201);
    RestCollection stock = RestCollection.in(domain, Map.of());
    stock.write("lamp", "kept").expect(201);
    RestQueue target = RestQueue.in(domain, Map.of());
    ScheduleCalls.create(target, "kept");
    own.database().dumpTo(dump);
    long lostSagaRevision =
        ScheduleCalls.cancel(target).expect(200).json().path("revision").asLong();
    long lostRevision = RestCollection.revision(stock.write("lamp", "lost"));
    topic.publish("lost").expect(201);
    JsonNode lost = topic.read(2).expect(200).json();
    RestQueue.Given beforeRestore = queue.take();
    assertThat(receiver.acknowledge("acknowledged", "one", "two").header("Idempotency-Replayed"))
        .isEmpty();
    receiver.discard("three");
    mailbox.as(sender).submitAll(List.of("later"));
    receiver.read();
    assertThat(receiver.processed())
        .containsExactly("one", "two", "three", "four", "expires", "later");
    assertThat(mailbox.pendingIds()).containsExactly("four", "expires", "later");

    own.node(0).stop();
    own.database().restoreFrom(dump);
    try (Connection connection = own.openDatabase();
        Statement statement = connection.createStatement()) {
      statement.execute(
          "UPDATE envelope SET accepted_at = accepted_at - INTERVAL 8 DAY,"
              + " expires_at = expires_at - INTERVAL 8 DAY WHERE message_id = 'expires'");
    }
    own.node(0).start().awaitReady();
    own.admin(0).post("/admin/restored", Map.of("resume", true)).expect(200);

    assertThat(queue.result("ack", beforeRestore)).isEqualTo("TOKEN_INVALID");
    assertThat(queue.take().fence()).isGreaterThan(beforeRestore.fence() + 999_999);
    assertThat(RestTopic.ids(topic.read(""))).containsExactly("kept");
    requireContinued(topic, lost);
    requireEmpty(emptyTopic);
    assertThat(stock.read("lamp").text("value")).isEqualTo("kept");
    assertThat(RestCollection.revision(stock.write("lamp", "new"))).isGreaterThan(lostRevision);
    JsonNode saga = own.admin(0).get(ScheduleCalls.saga(target)).expect(200).json();
    assertThat(saga.path("data").asText()).isEqualTo("kept");
    assertThat(saga.path("revision").asLong()).isGreaterThan(lostSagaRevision);
    assertThat(mailbox.pendingIds()).containsExactly("one", "two", "three", "four");
    receiver.readFromTheBeginning();
    assertThat(receiver.processed()).as("processed once").doesNotHaveDuplicates();
    assertThat(receiver.acknowledge("acknowledged", "one", "two").header("Idempotency-Replayed"))
        .isEmpty();
    receiver.discard("three");
    mailbox.as(sender).submit("later").expect(201);
    mailbox.as(sender).submit("new").expect(201);
    receiver.read();
    assertThat(receiver.processed()).endsWith("later", "new");
    assertThat(mailbox.pendingIds()).containsExactly("four", "later", "new");

    await()
        .atMost(LIMIT)
        .untilAsserted(
            () ->
                assertThat(stored(mailbox).rows())
                    .extracting(row -> row.identity().messageId())
                    .doesNotContain("expires"));
    JsonNode check = own.admin(0).post("/admin/check", Map.of()).expect(200).json();
    assertThat(check.path("inconsistent")).isEmpty();
    assertThat(stored(mailbox).assertCountersEqualRows().pendingCount()).isEqualTo(3);
  }

  /** Requires that a topic uses no position and no sequence of a lost event again. */
  private static void requireContinued(RestTopic topic, JsonNode lost) {
    long position = topic.publish("lost").expect(201).json().path("position").asLong();
    assertThat(position).isGreaterThan(lost.path("position").asLong() + 999_998);
    assertThat(topic.read(position).expect(200).json().path("sequence").asLong())
        .isGreaterThan(lost.path("sequence").asLong());
    assertThat(topic.counter("generation")).isEqualTo(2);
  }

  /** Requires that an empty topic can be read, and that a purge is not an internal error. */
  private static void requireEmpty(RestTopic empty) {
    assertThat(RestTopic.ids(empty.read(""))).isEmpty();
    Refusals.requireInvalid(empty.purge(empty.counter("lastPosition")), "through");
    assertThat(empty.counter("generation")).isEqualTo(2);
  }

  private StoredMailbox stored(RestMailbox mailbox) throws SQLException {
    try (Connection connection = own.openDatabase()) {
      return StoredMailbox.read(connection, mailbox.domain(), mailbox.name());
    }
  }

  static void assertUnavailable(Reply reply) {
    assertThat(reply.status()).as("%s", reply).isEqualTo(503);
    assertThat(reply.code()).isEqualTo("UNAVAILABLE");
    assertThat(reply.json().path("retryable").asBoolean()).isTrue();
    assertThat(reply.header("Retry-After")).isPresent();
  }

  static void assertQuiet(ServerLog log) {
    List<String> lines = log.lines();
    long tens = 1 + log.age().toSeconds() / 10;
    assertThat(lines).hasSizeLessThan((int) (MAX_LINES_IN_TEN_SECONDS * tens));
    assertThat(lines).noneMatch(line -> line.startsWith("\tat "));
  }

  /** An outage that begins soon after that of another test continues it, without a first line. */
  static void assertOutageEnds(ServerLog log) {
    await()
        .atMost(LIMIT)
        .until(() -> log.lines().stream().anyMatch(line -> line.contains("is available again")));
    assertThat(log.lines())
        .filteredOn(line -> line.contains("failed: database error"))
        .hasSizeLessThan(2)
        .allMatch(line -> line.contains("The database is unavailable."));
  }

  private static boolean hasFailedTimer(ServerLog log) {
    return log.lines().stream()
        .anyMatch(
            line -> line.contains("The task \"reconcile outbox events\" failed: database error"));
  }

  private double splits() {
    return Metrics.ofPipeline(own.node(0), "mailbox", "splits_total");
  }

  private Reply awaitReadiness(int status) {
    RestClient health = RestClient.at(own.rootUri(0).resolve("health"));
    return await()
        .atMost(Duration.ofSeconds(30))
        .until(() -> health.get("/ready"), reply -> reply.status() == status);
  }
}
