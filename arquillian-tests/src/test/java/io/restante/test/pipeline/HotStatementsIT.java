package io.restante.test.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.fixture.TestDomain;
import io.restante.test.fixture.TestPrincipal;
import io.restante.test.harness.FaultServer;
import io.restante.test.harness.GeneralLog;
import io.restante.test.harness.Management;
import io.restante.test.harness.OnFaultServer;
import io.restante.test.harness.OwnServer;
import io.restante.test.harness.Reply;
import io.restante.test.mailbox.RestMailbox;
import io.restante.test.queue.RestQueue;
import io.restante.test.queue.RestQueue.Given;
import io.restante.test.start.Timers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The statements that Restante sends most, and their plans. None may read a whole table, and all
 * must be in {@code src/test/resources/statements.txt}.
 */
@OnFaultServer
class HotStatementsIT {

  private static final int MAILBOXES = 100;
  private static final int EACH = 100;
  private static final String MORE_MAILBOXES =
      """
      INSERT INTO mailbox (domain_id, name, retention, default_ttl_seconds, max_pending_count,
        max_pending_bytes, max_envelope_bytes, acknowledgements, next_sequence, pending_count,
        pending_bytes, created_at)
      SELECT (SELECT MIN(id) FROM domain), CONCAT('idle-', s.seq), 'TIMED', 3600, 1, 1, 1, 'NONE',
        1, 0, 0, UTC_TIMESTAMP(3) FROM seq_1_to_5000 s
      """;

  /** These tasks read all resources on purpose, once a minute or once an hour. */
  private static final List<String> OF_ALL_RESOURCES =
      List.of(
          "compare counters with rows",
          "compare the counters of older resources",
          "examine new grants",
          "end the grants of devices without a mailbox",
          "store samples",
          "measure the oldest due work",
          // Each second, it looks for one queue in each domain.
          "publish delayed events",
          "recover prepared commits",
          "delete old decisions",
          "store when receivers were seen",
          "read the gauges of resources",
          "remove stale references",
          "delete old samples",
          "delete the samples of deleted resources");

  private static final int FILLING = 1_000;

  /**
   * Parts of statements that timers send at least every ten seconds. The test waits for them, so
   * that they are always in the result.
   */
  private static final List<String> OF_TIMERS =
      List.of(
          "FORCE INDEX (envelope_expires_at) WHERE",
          "DELETE FROM tombstone",
          "DELETE FROM idempotency_record",
          "FROM mailbox c WHERE c.inconsistent_since",
          "FROM queue_counter c WHERE c.inconsistent_since",
          "FROM collection c WHERE c.inconsistent_since",
          "ORDER BY due_at, first_sequence LIMIT",
          "DELETE m FROM JSON_TABLE",
          "DELETE FROM queue_receipt",
          "queue r WHERE r.temporary_until <",
          "topic r WHERE r.temporary_until <",
          "topic_group r WHERE r.temporary_until <",
          "UPDATE node SET consumers",
          "FROM queue_correlation c",
          "DELETE FROM topic_body",
          "p.received_at <=",
          "DELETE FROM topic_event");

  /**
   * Makes a row old for each task that deletes by age. The comments keep these statements out of
   * the result.
   */
  private static final List<String> OLD_ROWS =
      List.of(
          "UPDATE /* test */ envelope SET accepted_at = accepted_at - INTERVAL 1 YEAR,"
              + " expires_at = expires_at - INTERVAL 1 YEAR ORDER BY mailbox_id DESC LIMIT 1",
          "UPDATE /* test */ tombstone SET finalized_at = finalized_at - INTERVAL 1 YEAR LIMIT 1",
          "UPDATE /* test */ idempotency_record SET created_at = created_at - INTERVAL 1 YEAR,"
              + " expires_at = expires_at - INTERVAL 1 YEAR LIMIT 1",
          "UPDATE /* test */ queue_message m JOIN /* test */ queue_counter c ON c.queue_id = m.queue_id"
              + " SET m.enqueued_at = m.enqueued_at - INTERVAL 1 YEAR,"
              + " m.state_time = m.state_time - INTERVAL IF(m.state = 3, 1, 0) YEAR,"
              + " c.retained_since = c.retained_since - INTERVAL 1 YEAR",
          "UPDATE /* test */ queue_counter SET stamp = stamp + 1",
          "UPDATE /* test */ topic_event SET published_at = published_at - INTERVAL 1 YEAR"
              + " WHERE position <= 100",
          "UPDATE /* test */ queue_receipt SET created_at = created_at - INTERVAL 1 YEAR LIMIT 1");

  /** Many queues, because the database reads small tables as a whole. */
  private static final String MORE_QUEUES =
      """
      INSERT INTO queue
        SELECT 0, q.domain_id, CONCAT('more-', s.seq), q.incarnation, q.max_attempts,
          q.max_stored_messages, q.max_stored_bytes, q.max_in_flight_messages,
          q.max_in_flight_bytes, q.max_lease_seconds, q.retry_base_millis, q.retry_max_millis,
          q.retry_factor, q.retry_jitter, q.max_dead_letter_messages, q.max_dead_letter_bytes,
          q.ordering, q.parked_head, q.payload_limit_bytes, q.paused, q.created_at, NULL, NULL, NULL,
          NULL, NULL, NULL, FALSE, NULL, NULL, NULL, FALSE, NULL, FALSE, FALSE
          FROM (SELECT * FROM queue LIMIT 1) q JOIN seq_1_to_1000 s
      """;

  private static final String MORE_DOMAINS =
      "INSERT INTO domain (name, created_at) SELECT CONCAT('more-', s.seq), UTC_TIMESTAMP(3)"
          + " FROM seq_1_to_1000 s";

  @TempDir private static Path directory;

  private static RestQueue competing;
  private static RestQueue strict;
  private static RestQueue empty;
  private static List<RestQueue> pair;
  private static OwnServer own;
  private static String sent;
  private static Collection<HotStatement> statements;

  @BeforeAll
  static void sendEveryKind() throws Exception {
    own = FaultServer.running();
    GeneralLog log = GeneralLog.startInFile(own, directory).withParameters();
    try (Management management = own.management(0)) {
      OF_ALL_RESOURCES.forEach(task -> Timers.suspend(management, task));
    }
    TestDomain fixture = TestDomain.newDomain(own.admin(0));
    RestMailbox mailbox = fill(fixture);
    HotTopics topics = new HotTopics(fixture);
    HotRecords records = new HotRecords(fixture);
    HotDueWork dueWork = new HotDueWork(own, fixture);
    try (Connection connection = own.openDatabase();
        Statement statement = connection.createStatement()) {
      statement.execute(MORE_MAILBOXES);
      fillQueues(fixture);
      statement.execute(MORE_QUEUES);
      topics.fill(statement);
      records.fill(statement);
      dueWork.fill(statement);
      statement.execute(MORE_DOMAINS);
      statement.execute(
          "ANALYZE TABLE domain, envelope, mailbox, tombstone, idempotency_record, queue, queue_counter,"
              + " queue_message, queue_body, queue_place, queue_order, queue_timer, queue_receipt,"
              + " topic, topic_counter, topic_event, topic_body, topic_latest, collection, record");
    }
    // Read before the rows become old, because a timer may delete them at once.
    int from = log.text().length();
    OLD_ROWS.forEach(own::executeBesideTheNodes);
    use(fixture, mailbox);
    useQueues();
    useSeveralQueues();
    topics.use();
    records.use();
    dueWork.use();
    Awaitility.await().atMost(Duration.ofMinutes(2)).until(records::expired);
    Awaitility.await()
        .atMost(Duration.ofMinutes(2))
        .untilAsserted(() -> assertThat(missing(log.text().substring(from))).isEmpty());
    try (Connection connection = own.openDatabase()) {
      sent = log.text().substring(from);
      statements = HotStatement.explained(sent, connection);
    }
    Path written =
        Path.of(System.getProperty("restante.test.dir")).resolveSibling("statements.txt");
    Files.writeString(written, HotStatement.document(statements));
  }

  private static List<String> missing(String log) {
    return OF_TIMERS.stream().filter(part -> !log.contains(part)).toList();
  }

  @AfterAll
  static void stopLog() throws SQLException {
    GeneralLog.stop(own);
    try (Management management = own.management(0)) {
      OF_ALL_RESOURCES.forEach(task -> Timers.activate(management, task));
    }
  }

  @Test
  void noStatementReadsAWholeTable() {
    assertThat(statements).hasSizeGreaterThan(12);
    assertThat(statements).allSatisfy(HotStatement::requireIndexed);
  }

  @Test
  void queuesThatNoApplicationUsesReadNoIntakeAndLockNoLeasedMessage() {
    assertThat(sent.contains("ORDER BY i.number")).isFalse();
    assertThat(statements)
        .extracting(HotStatement::text)
        .noneMatch(text -> text.contains("queue_message m") && text.contains("FOR UPDATE"));
  }

  @Test
  void onlyTheTimerUsesTheCorrelationIndexIfNoConsumerHasASelector() {
    assertThat(statements)
        .extracting(HotStatement::text)
        .filteredOn(text -> text.contains("queue_correlation"))
        .singleElement()
        .asString()
        .contains("b.sequence IS NULL");
  }

  /**
   * Each statement reads fewer than 50 index entries. The queues have 1,000 messages, which are
   * finished, wait behind others, or can be leased.
   */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "o.ordering_key = k.ordering_key ORDER BY",
        "c.first_timer <= ?",
        "due_at <= ? ORDER BY due_at, first_sequence",
        "due_at > ? ORDER BY due_at",
        "m.place = m.sequence ORDER BY",
        "p.place >= ? ORDER BY"
      })
  void statementForAQueueDoesNotReadAllItsMessages(String part) throws Exception {
    List<HotStatement> found =
        statements.stream().filter(statement -> statement.text().contains(part)).toList();

    assertThat(found).isNotEmpty();
    try (Connection connection = own.openDatabase()) {
      for (HotStatement statement : found) {
        assertThat(statement.reads(connection)).as(statement.sql()).isLessThan(50);
      }
    }
  }

  /**
   * If this fails, check the plans in {@code target/statements.txt}, and copy the changed
   * statements.
   */
  @Test
  void allStatementsAreInTheReviewedList() throws Exception {
    String document = Files.readString(Path.of("src/test/resources/statements.txt"));

    assertThat(statements)
        .extracting(HotStatement::text)
        .filteredOn(text -> !document.contains(text))
        .isEmpty();
  }

  private static RestMailbox fill(TestDomain fixture) {
    List<RestMailbox> mailboxes =
        IntStream.range(0, MAILBOXES).mapToObj(i -> fixture.mailbox()).toList();
    for (int from = 0; from < EACH; from += 100) {
      for (RestMailbox mailbox : mailboxes) {
        submit(fixture, mailbox, from);
        acknowledge(fixture, mailbox, from);
      }
    }
    return mailboxes.get(0);
  }

  private static void submit(TestDomain fixture, RestMailbox mailbox, int from) {
    List<Map<String, Object>> items = new ArrayList<>();
    for (int i = from; i < from + 100; i++) {
      items.add(
          RestMailbox.envelope(
              "filling-" + i,
              "body".getBytes(StandardCharsets.UTF_8),
              Map.of("mailbox", mailbox.name())));
    }
    fixture
        .admin()
        .withKey(TestDomain.unique("key"))
        .post("/domains/" + fixture.domain() + "/envelopes", Map.of("items", items))
        .expect(200);
  }

  /** Acknowledges every second envelope. */
  private static void acknowledge(TestDomain fixture, RestMailbox mailbox, int from) {
    String sender = fixture.admin().get("/whoami").expect(200).text("principalId");
    mailbox
        .acknowledge(
            IntStream.range(0, 50)
                .mapToObj(i -> RestMailbox.identity(sender, "filling-" + (from + 2 * i)))
                .toList())
        .expect(200);
  }

  private static void use(TestDomain fixture, RestMailbox mailbox) {
    TestPrincipal sender = fixture.sender();
    RestMailbox keyed = mailbox.as(sender.client().withKey("key-1"));
    keyed.submit("message-1").expect(201);
    mailbox.as(sender).submitAll(List.of("message-2", "message-3", "message-4"));
    submit(fixture, mailbox, 1_000);
    mailbox.pull("limit=100").expect(200);
    mailbox.pull("limit=10&sender=" + sender.id()).expect(200);
    mailbox.pull("after=200").expect(200);
    mailbox.count();
    mailbox.acknowledge(sender.id(), "message-1", "message-2");
    mailbox.discard(sender.id(), "message-3", "OTHER").expect(200);
    mailbox.status("message-4", sender.id()).expect(200);
    fixture.admin().get("/domains/" + fixture.domain() + "/pending-envelopes").expect(200);
    // After every 50th removed envelope, the mailbox looks up the first one that is left.
    mailbox.drain(50).expect(200);
  }

  private static void fillQueues(TestDomain fixture) {
    competing = RestQueue.in(fixture, Map.of("maxInFlightMessages", 10_000));
    strict = RestQueue.in(fixture, Map.of("ordering", "STRICT_PER_KEY", "maxAttempts", 1));
    empty = RestQueue.in(fixture, Map.of());
    pair = List.of(RestQueue.in(fixture, Map.of()), RestQueue.in(fixture, Map.of()));
    for (int from = 0; from < FILLING; from += 100) {
      int first = from;
      competing.enqueueAll(IntStream.range(0, 100).mapToObj(i -> "m" + (first + i)).toList());
      List<Map<String, Object>> items = new ArrayList<>();
      for (int i = from; i < from + 100; i++) {
        items.add(
            RestQueue.message("m" + i, Map.of("queue", strict.name(), "orderingKey", "k" + i % 7)));
      }
      strict
          .caller()
          .post("/domains/" + fixture.domain() + "/messages", Map.of("items", items))
          .expect(200);
    }
    List<Given> finished =
        RestQueue.deliveries(
            competing.receive(
                Map.of("maxMessages", 100, "leaseSeconds", 300, "requestId", "filling")));
    competing.settle("ack", finished.toArray(Given[]::new));
  }

  /** Sends, receives and settles messages, also in strict order, and parks one. */
  private static void useQueues() {
    competing.as(competing.caller().withKey("key-2")).enqueue("new-1").expect(201);
    competing.enqueueAll(List.of("new-2", "new-3"));
    competing.enqueue("new-3").expect(200);
    List<Given> held =
        RestQueue.deliveries(competing.receive(Map.of("maxMessages", 3, "requestId", "r-1")));
    competing.receive(Map.of("maxMessages", 3, "requestId", "r-1")).expect(200);
    competing.settle("ack", held.get(0)).expect(200);
    competing.settle("nack", held.get(1)).expect(200);
    competing.settle("renew", held.get(2)).expect(200);
    strict.enqueueOrdered("new-1", "k1").expect(201);
    competing
        .caller()
        .post(
            "/domains/" + competing.domain() + "/messages",
            Map.of(
                "items",
                List.of(
                    RestQueue.message("both", Map.of("queue", competing.name())),
                    RestQueue.message(
                        "both", Map.of("queue", strict.name(), "orderingKey", "k1")))))
        .expect(200);
    Given head = strict.take();
    strict.settle("ack", head).expect(200);
    strict.settle("nack", strict.take()).expect(200);
    // While this consumer waits, the node looks for messages of other nodes.
    assertThat(RestQueue.deliveries(empty.receive(Map.of("waitSeconds", 2)))).isEmpty();
  }

  /**
   * Receives from two queues in one batch. The node has forgotten them, and their timers are due.
   */
  private static void useSeveralQueues() {
    for (RestQueue queue : pair) {
      queue.enqueueAll(IntStream.range(0, 21).mapToObj(i -> "m" + i).toList());
      queue.settle(
          "ack",
          RestQueue.deliveries(queue.receive(Map.of("maxMessages", 20))).toArray(Given[]::new));
    }
    try (Management management = own.management(0)) {
      ManyQueuesIT.LOCKING_TASKS.forEach(task -> Timers.suspend(management, task));
      own.executeBesideTheNodes(
          "UPDATE /* test */ queue_counter SET stamp = stamp + 1, first_timer = first_timer - INTERVAL 1 HOUR");
      List<Reply> replies =
          Gathering.at(own, pair, "last")
              .send(
                  List.of(
                      () -> pair.get(0).receiveAsync(Map.of()),
                      () -> pair.get(1).receiveAsync(Map.of())));
      // A queue that is alone in its batch reads its timers with other statements.
      competing.receive(Map.of()).expect(200);
      ManyQueuesIT.LOCKING_TASKS.stream()
          .filter(task -> !OF_ALL_RESOURCES.contains(task))
          .forEach(task -> Timers.activate(management, task));
      assertThat(replies).map(reply -> RestQueue.deliveries(reply).get(0).id()).containsOnly("m20");
    }
  }
}
