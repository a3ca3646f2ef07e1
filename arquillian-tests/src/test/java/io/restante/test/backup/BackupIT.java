package io.restante.test.backup;

import static io.restante.test.jms.Application.patiently;
import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.commit.Step;
import io.restante.test.commit.Steps;
import io.restante.test.fixture.TestDomain;
import io.restante.test.group.RestGroup;
import io.restante.test.harness.TestServer;
import io.restante.test.mailbox.RestMailbox;
import io.restante.test.queue.RestQueue;
import io.restante.test.record.RestCollection;
import io.restante.test.request.Rows;
import io.restante.test.start.Timers;
import io.restante.test.topic.RestTopic;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The cost of requests and timers while a backup holds a snapshot. During this time, the database
 * keeps the index entries of all deleted rows, but requests and timers must not read more pages
 * than before. The test counts pages, because times depend on the load of the machine. {@link
 * BackupLoadIT} measures times.
 */
@Tag("slow")
class BackupIT {

  private static final List<String> TIMERS =
      List.of(
          "expire envelopes",
          "delete old tombstones",
          "delete expired answers",
          "delete old audit records",
          "delete finished outbox events",
          "reconcile outbox events",
          "count outbox events",
          "count waiting reports",
          "purge the inbox",
          "apply due transitions of messages",
          "take in messages of applications",
          "move dead letters to their queues",
          "publish delayed events",
          "delete old receipts",
          "delete the correlation ids of finished messages",
          "delete abandoned temporary topics",
          "count the backlogs of queues",
          "delete finished sagas",
          "delete old occurrences and ended schedules",
          "delete finished redrives");

  private static final int ENVELOPES = 2_000;
  private static final int BATCH = 100;

  /**
   * The number of measurements. The smallest result counts, because timers of the server read pages
   * at the same time.
   */
  private static final int ROUNDS = 8;

  /**
   * An index may grow from two levels to three, depending on the rows of other tests. A search that
   * passes the deleted entries reads many times as many pages.
   */
  private static final double MOST = 1.5;

  private final TestDomain domain = TestDomain.newDomain();
  private final RestMailbox mailbox = domain.mailbox();
  private final RestMailbox empty = domain.mailbox();
  private final RestQueue queue = RestQueue.in(domain, Map.of());

  private final RestGroup group =
      RestGroup.of(RestTopic.in(domain, Map.of()), Map.of("ordering", "STRICT_PER_KEY"));
  private final RestCollection stock = RestCollection.in(domain, Map.of("ttlSeconds", 3_600));
  private Connection database;

  @BeforeEach
  void connect() throws SQLException {
    database = TestServer.openDatabase();
  }

  @AfterEach
  void disconnect() throws SQLException {
    database.close();
  }

  @Test
  void requestsAndTimersReadNoMorePagesDuringASnapshot() throws SQLException {
    // These rows raise the indexes to the height that they have with the snapshot. Otherwise, each
    // search would read one more page with the snapshot.
    ManyRows young =
        new ManyRows(
            domain.mailbox(), RestQueue.in(domain, Map.of()), RestCollection.in(domain, Map.of()));
    young.insertYoung(database);
    skipSequencesOfManyRows();
    submitAll(domain.mailbox());
    RestGroup unfinished = RestGroup.of(group.topic(), Map.of());
    consumeMany();
    IntStream.range(0, ENVELOPES / BATCH)
        .forEach(batch -> unfinished.receive(Map.of("maxEvents", BATCH)).expect(200));
    submit(mailbox, 0);
    Map<String, Long> without = pagesOfEach();

    Map<String, Long> with;
    try (HeldSnapshot backup = new HeldSnapshot(TestServer.openDatabase())) {
      finishEverything();
      with = pagesOfEach();
      backup.requireHeld();
    } finally {
      young.delete(database);
    }

    System.out.printf("BACKUP pages without a snapshot %s, with one %s%n", without, with);
    assertThat(with)
        .allSatisfy(
            (operation, pages) ->
                assertThat((double) pages)
                    .as(operation)
                    .isLessThanOrEqualTo(MOST * without.get(operation) + 1));
  }

  @Test
  void searchOfAnIntakePassesNeitherEarlierEpochsNorOtherQueues() throws SQLException {
    RestQueue idle = Steps.withGate(TestServer::openDatabase, RestQueue.in(domain, Map.of()));
    RestQueue busy = Steps.withGate(TestServer::openDatabase, RestQueue.in(domain, Map.of()));
    busy.pause().expect(200);
    Runnable searches =
        () -> {
          idle.receive().expect(200);
          busy.receive();
          Timers.trigger("take in messages of applications");
        };
    long without = pagesOf(searches);

    try (Steps application = Steps.onSharedServer();
        HeldSnapshot backup = new HeldSnapshot(TestServer.openDatabase())) {
      for (int i = 0; i < 10; i++) {
        application.commit(
            new Step().send(busy, Map.of("payload", "x".repeat(1_000), "times", 500)));
        long sent = 500L * (i + 1);
        patiently().until(() -> busy.counter("storedMessages") == sent);
      }
      String epoch =
          "SELECT g.epoch FROM queue_gate g JOIN queue q ON q.id = g.queue_id WHERE q.name = ?";
      patiently().until(() -> Rows.count(epoch, busy.name()) == 2);

      long with = pagesOf(searches);
      System.out.printf(
          "BACKUP pages of the intake without a snapshot %d, with one %d%n", without, with);
      // The deleted rows fill more than 300 pages. A search of an empty table reads one page. Now
      // it reads the root, a leaf, and perhaps the next leaf.
      assertThat(with).isLessThanOrEqualTo(3 * without);
      backup.requireHeld();
    }
    busy.delete(true).expect(204);
  }

  /** Sets the counters as if the queue had already assigned the sequences of {@link ManyRows}. */
  private void skipSequencesOfManyRows() {
    Rows.change(
        "UPDATE queue_counter c JOIN queue q ON q.id = c.queue_id"
            + " SET c.next_sequence = ?, c.next_unread = ? WHERE q.name = ?",
        ManyRows.ROWS + 1,
        ManyRows.ROWS + 1,
        queue.name());
  }

  private void finishEverything() throws SQLException {
    consumeMany();
    new ManyRows(domain.mailbox(), queue, stock).leaveDeleted();
    submitAll(mailbox);
    while (mailbox.count() > 0) {
      mailbox.drain(BATCH).expect(200);
    }
    submit(mailbox, ENVELOPES);
  }

  private void submitAll(RestMailbox to) {
    IntStream.rangeClosed(1, ENVELOPES / BATCH).forEach(batch -> submit(to, batch));
  }

  private void submit(RestMailbox to, int batch) {
    List<Map<String, Object>> items =
        IntStream.range(0, BATCH)
            .mapToObj(i -> batch + "-" + i)
            .map(id -> RestMailbox.envelope(id, new byte[1_000], Map.of("mailbox", to.name())))
            .toList();
    domain.admin().post("/domains/" + domain.domain() + "/envelopes", Map.of("items", items));
  }

  private Map<String, Long> pagesOfEach() {
    Map<String, Long> pages = new LinkedHashMap<>();
    TIMERS.forEach(timer -> pages.put(timer, pagesOf(() -> Timers.trigger(timer))));
    pages.put("pull", pagesOf(() -> mailbox.pull("limit=10").expect(200)));
    pages.put("pull of an empty mailbox", pagesOf(() -> empty.pull("").expect(200)));
    pages.put("count", pagesOf(() -> mailbox.count()));
    pages.put("drain", pagesOf(() -> mailbox.drain(1).expect(200)));
    pages.put("receive", pagesOf(() -> queue.receive().expect(200)));
    pages.put("enqueue, receive and acknowledge", pagesOf(this::handleMessage));
    pages.put("publish, receive and acknowledge", pagesOf(this::handleEvents));
    pages.put("write a record", pagesOf(() -> RestCollection.revision(stock.write("lamp", 1))));
    pages.put("read a record", pagesOf(() -> stock.read("lamp").expect(200)));
    pages.put("search for expired records", pagesOf(this::searchExpiredRecords));
    return pages;
  }

  private void consumeMany() {
    for (int i = 0; i < ENVELOPES / BATCH; i++) {
      group.publish(
          Stream.generate(() -> TestDomain.unique("e")).limit(BATCH).toArray(String[]::new));
      assertThat(group.consume(BATCH)).hasSize(BATCH);
    }
  }

  private void handleEvents() {
    group.publishWithKeys(TestDomain.unique("e"), TestDomain.unique("e"));
    assertThat(group.consume(2)).hasSize(1);
    assertThat(group.consume(2)).hasSize(1);
  }

  /** The timer searches only collections whose first expiry has passed. */
  private void searchExpiredRecords() {
    String due = "UPDATE collection SET first_expiry = created_at WHERE name = '%s'";
    try (Statement statement = database.createStatement()) {
      statement.executeUpdate(due.formatted(stock.name()));
    } catch (SQLException e) {
      throw new IllegalStateException(e);
    }
    Timers.trigger("delete expired records");
  }

  private void handleMessage() {
    queue.enqueue(TestDomain.unique("m")).expect(201);
    queue.settle("ack", queue.take()).expect(200);
  }

  private long pagesOf(Runnable operation) {
    return LongStream.generate(
            () -> {
              long before = pagesRead();
              operation.run();
              return pagesRead() - before;
            })
        .limit(ROUNDS)
        .min()
        .orElseThrow();
  }

  private long pagesRead() {
    try (Statement statement = database.createStatement();
        ResultSet row =
            statement.executeQuery("SHOW GLOBAL STATUS LIKE 'Innodb_buffer_pool_read_requests'")) {
      row.next();
      return row.getLong(2);
    } catch (SQLException e) {
      throw new IllegalStateException(e);
    }
  }
}
