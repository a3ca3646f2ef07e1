package io.restante.test.queue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.Metrics;
import io.restante.test.harness.Reply;
import io.restante.test.harness.RowsRead;
import io.restante.test.harness.TestServer;
import io.restante.test.queue.RestQueue.Given;
import io.restante.test.request.Rows;
import io.restante.test.start.Timers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The number of rows that a receive reads: the messages that it leases and, up to a limit, those
 * that it sets aside. The database counts the reads of all clients, also those of forwards and
 * redrives that other tests have left. These only add rows, so a disturbed measurement is repeated.
 */
class ReceiveBoundsIT {

  private static final String TIMER = "apply due transitions of messages";
  private static final int MANY = 300;
  private static final int ATTEMPTS = 10;

  /** The most expired or damaged messages that a transaction sets aside. */
  private static final int ASIDE = 256;

  private static TestDomain domain;

  private RestQueue queue;
  private long rows;
  private long bodies;

  @BeforeAll
  static void makeDomain() {
    domain = TestDomain.newDomain();
  }

  /** Stops the timer, which would read messages, too. */
  @BeforeAll
  static void suspendTimer() {
    Timers.suspend(TestServer.management(), TIMER);
  }

  @AfterAll
  static void activateTimer() {
    Timers.activate(TestServer.management(), TIMER);
  }

  @AfterEach
  void requireConsistentQueue() {
    QueueBooks.requireRight(queue);
  }

  @Test
  void receiveOfOneMessageReadsOneRow() {
    undisturbed(
        () -> {
          queue = RestQueue.in(domain, Map.of());
          fill(MANY);
          begin();

          queue.take();

          requireRead(1, 1, 1);
        });
  }

  @Test
  void nodeReadsNoMessagesThatItRemembers() {
    undisturbed(
        () -> {
          queue = RestQueue.in(domain, Map.of());
          fill(MANY);
          begin();
          RestQueue.deliveries(queue.receive(Map.of("maxMessages", 2)));
          Given remembered = queue.take();
          rows = RowsRead.byPrimaryKey("queue_message");

          queue.enqueue("last").expect(201);
          assertThat(queue.result("ack", remembered)).isEqualTo("ACKED");

          requireRowsRead(0, 1);
        });
  }

  @Test
  void receiveOfAHundredMessagesReadsAHundredRows() {
    undisturbed(
        () -> {
          queue = RestQueue.in(domain, Map.of());
          fill(MANY);
          begin();

          assertThat(ids(Map.of("maxMessages", 100))).hasSize(100);

          requireRead(100, 100, 100);
        });
  }

  @Test
  void nothingIsReadIfTheInFlightLimitIsReached() {
    undisturbed(
        () -> {
          queue = RestQueue.in(domain, Map.of("maxInFlightMessages", 1));
          fill(100);
          queue.take();
          begin();

          assertThat(ids(Map.of("maxMessages", 100))).isEmpty();

          requireRead(0, 0, 0);
        });
  }

  @Test
  void nothingIsReadIfTheLimitOfInFlightBytesIsReached() {
    undisturbed(
        () -> {
          queue = RestQueue.in(domain, Map.of("payloadLimitBytes", 100, "maxInFlightBytes", 100));
          for (int i = 0; i < 10; i++) {
            queue.enqueue("m" + i, Map.of("payload", "x".repeat(94))).expect(201);
          }
          queue.take();
          assertThat(queue.counter("inFlightBytes")).isEqualTo(100);
          begin();

          assertThat(ids(Map.of("maxMessages", 100))).isEmpty();

          requireRead(0, 0, 0);
        });
  }

  @Test
  void receiveReadsNoMoreRowsThanTheInFlightLimitAllows() {
    undisturbed(
        () -> {
          queue = RestQueue.in(domain, Map.of("maxInFlightMessages", 5));
          fill(100);
          begin();

          assertThat(ids(Map.of("maxMessages", 100))).hasSize(5);

          requireRead(5, 5, 5);
        });
  }

  @Test
  void bodiesAboveMaxBytesAreNotRead() {
    undisturbed(
        () -> {
          queue = RestQueue.in(domain, Map.of());
          fill(100);
          begin();

          assertThat(ids(Map.of("maxMessages", 100, "maxBytes", 1))).isEmpty();

          requireRead(100, 0, 0);
        });
  }

  @Test
  void largeBodiesAreReadOnlyForLeasedMessages() {
    undisturbed(
        () -> {
          queue = RestQueue.in(domain, Map.of());
          String payload = "x".repeat(10_000);
          for (int i = 0; i < 20; i++) {
            queue.enqueue("m" + i, Map.of("payload", payload)).expect(201);
          }
          begin();

          assertThat(ids(Map.of("maxMessages", 20, "maxBytes", 45_000)))
              .containsExactly("m0", "m1", "m2", "m3");

          requireRead(20, 4, 4);
        });
  }

  /**
   * The queue is locked until all receives wait, so that the last three share a transaction. Their
   * bodies are larger than its memory of 16 MiB.
   */
  @Test
  @Tag("slow")
  void receivesThatExceedTheMemoryAreServedByTheNextTransaction() throws Exception {
    queue = RestQueue.in(domain, Map.of("payloadLimitBytes", 1 << 20));
    String payload = "x".repeat(1_000_000);
    for (int i = 0; i < 25; i++) {
      queue.enqueue("m" + i, Map.of("payload", payload)).expect(201);
    }
    List<CompletableFuture<Reply>> receives = new ArrayList<>();
    try (HeldQueue held = new HeldQueue(queue)) {
      // The first receive must wait for the lock before the others arrive.
      receives.add(receive(1));
      held.awaitWaiting(1);
      for (int i = 0; i < 3; i++) {
        receives.add(receive(8));
      }
      await()
          .atMost(Duration.ofSeconds(20))
          .until(() -> Metrics.ofPipeline("queue", "waiting_requests") >= 3);
    }

    List<String> given = new ArrayList<>();
    for (CompletableFuture<Reply> receive : receives) {
      List<Given> page = RestQueue.deliveries(receive.get(60, TimeUnit.SECONDS));
      assertThat(page).isNotEmpty();
      page.forEach(delivery -> given.add(delivery.messageId()));
    }
    assertThat(given).hasSize(25).doesNotHaveDuplicates();
  }

  /** The messages have no timers, so that no earlier transaction lets them expire. */
  @Test
  void receiveSetsAsideAtMost256ExpiredMessages() {
    undisturbed(
        () -> {
          queue = RestQueue.in(domain, Map.of());
          fill(MANY);
          QueueRows.change(
              queue, "UPDATE queue_message SET expires_at = '2000-01-01' WHERE queue_id = %d");
          queue.enqueue("live").expect(201);
          begin();

          assertThat(ids(Map.of())).isEmpty();
          requireRowsRead(ASIDE, ASIDE);
          assertThat(QueueRows.count(queue, "state = 6")).isEqualTo(ASIDE);

          assertThat(ids(Map.of())).containsExactly("live");
          assertThat(QueueRows.count(queue, "state = 6")).isEqualTo(MANY);
        });
  }

  @Test
  void receiveSetsAsideAtMost256DamagedMessages() {
    undisturbed(
        () -> {
          queue = RestQueue.in(domain, Map.of());
          fill(MANY);
          QueueRows.change(queue, "DELETE FROM queue_body WHERE queue_id = %d");
          queue.enqueue("good").expect(201);
          begin();

          assertThat(ids(Map.of())).isEmpty();
          requireRead(ASIDE, ASIDE, 0);
          assertThat(QueueRows.count(queue, "state = 4")).isEqualTo(ASIDE);

          assertThat(ids(Map.of())).containsExactly("good");
          assertThat(QueueRows.count(queue, "state = 4")).isEqualTo(MANY);
          repair();
        });
  }

  @Test
  void waitingReceiveContinuesBehindDamagedMessages() {
    queue = RestQueue.in(domain, Map.of());
    fill(MANY);
    QueueRows.change(queue, "DELETE FROM queue_body WHERE queue_id = %d");
    queue.enqueue("good").expect(201);

    assertThat(ids(Map.of("waitSeconds", 25))).containsExactly("good");

    repair();
  }

  private void fill(int messages) {
    queue.enqueueAll(IntStream.range(0, messages).mapToObj(i -> "m" + i).toList());
  }

  private List<String> ids(Map<String, ?> request) {
    return RestQueue.deliveries(queue.receive(request)).stream().map(Given::messageId).toList();
  }

  private void begin() {
    Rows.forgetQueues();
    rows = RowsRead.byPrimaryKey("queue_message");
    bodies = RowsRead.ofTable("queue_body");
  }

  /** Repeats a measurement that has read too much. A receive that does so fails each time. */
  private static void undisturbed(Runnable measurement) {
    for (int attempt = 1; ; attempt++) {
      try {
        measurement.run();
        return;
      } catch (TooManyRows e) {
        if (attempt == ATTEMPTS) {
          throw e;
        }
      }
    }
  }

  /** Requires a number of rows. The update of a row, which reads it once more, counts too. */
  private void requireRowsRead(long read, long updated) {
    require("rows", RowsRead.byPrimaryKey("queue_message") - rows, read + updated);
  }

  private void requireRead(long read, long updated, long expectedBodies) {
    requireRowsRead(read, updated);
    require("bodies", RowsRead.ofTable("queue_body") - bodies, expectedBodies);
  }

  private static void require(String what, long read, long expected) {
    if (read > expected) {
      throw new TooManyRows("Read %d %s instead of %d".formatted(read, what, expected));
    }
    assertThat(read).as(what).isEqualTo(expected);
  }

  private static final class TooManyRows extends AssertionError {
    private static final long serialVersionUID = 1;

    TooManyRows(String message) {
      super(message);
    }
  }

  /** Inserts empty bodies for the damaged messages, so that the check after the test succeeds. */
  private void repair() {
    QueueRows.change(
        queue,
        "INSERT IGNORE INTO queue_body (queue_id, sequence, encryption_key, body)"
            + " SELECT m.queue_id, m.sequence, (SELECT MAX(b.encryption_key) FROM queue_body b), ''"
            + " FROM queue_message m"
            + " WHERE m.state = 4 AND m.queue_id = %d");
  }

  private CompletableFuture<Reply> receive(int messages) {
    return queue.receiveAsync(Map.of("maxMessages", messages, "maxBytes", 16 << 20));
  }
}
