package io.restante.test.queue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.OnTwoNodes;
import io.restante.test.harness.OwnServer;
import io.restante.test.harness.Reply;
import io.restante.test.harness.ServerLog;
import io.restante.test.harness.Soak;
import io.restante.test.harness.Together;
import io.restante.test.harness.TwoNodes;
import io.restante.test.queue.RestQueue.Given;
import io.restante.test.subqueue.LimitedLoad;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * Queues on two nodes with one database, also when one node is killed. With {@code -Psoak}, the
 * test redrives 50,000 messages and sends 40,000 while a node is killed.
 */
@OnTwoNodes
@Isolated
class QueuesOnTwoNodesIT {

  private static final int MESSAGES = Soak.size(400, 40_000);
  private static final int PAIRS = 4;
  private static final int DEAD = Soak.size(800, 100_000);
  private static final int PARKERS = 8;

  /** The number of ordered messages that are acknowledged before the kill, and again after it. */
  private static final int IN_ORDER = Soak.size(40, 2_000);

  private static final Duration LIMIT = Duration.ofMinutes(Soak.size(3, 10));

  private static OwnServer own;
  private static TestDomain domain;

  @BeforeAll
  static void start() {
    own = TwoNodes.running();
    domain = TestDomain.newDomain(own.admin(0));
  }

  @Test
  void waitingConsumerReceivesMessagesThatAreSentToTheOtherNode() {
    RestQueue here = RestQueue.in(domain, Map.of());
    RestQueue there = here.as(own.admin(1));
    for (int round = 0; round < 5; round++) {
      CompletableFuture<Reply> waiting = there.receiveAsync(Map.of("waitSeconds", 25));
      String id = "m" + round;
      here.enqueue(id).expect(201);
      Given given = RestQueue.deliveries(waiting.join()).get(0);
      assertThat(given.messageId()).isEqualTo(id);
      assertThat(here.result("ack", given)).as("acknowledged on the other node").isEqualTo("ACKED");
    }
  }

  /**
   * No stored message is lost, and none is acknowledged twice. In strict order, no message is
   * received before the previous one of its key is acknowledged. The other node continues the
   * redrive that runs in the background, and redrives each message once. The limits for keys and
   * for the rate hold.
   */
  @Test
  void killedNodeLosesNoMessagesAndTheOtherContinuesTheRedrive() throws Exception {
    RestQueue competing = RestQueue.in(domain, Map.of("maxAttempts", 1_000));
    RestQueue strict =
        RestQueue.in(domain, Map.of("ordering", "STRICT_PER_KEY", "maxAttempts", 1_000));
    RestQueue parked =
        RestQueue.in(
            domain,
            Map.of(
                "maxAttempts", 1, "maxStoredMessages", 1_000_000, "maxInFlightMessages", 10_000));
    park(parked, DEAD);
    QueueLoad load = QueueLoad.competing(competing.as(own.admin(0)), competing.as(own.admin(1)));
    QueueLoad ordered = QueueLoad.inOrder(strict.as(own.admin(0)), strict.as(own.admin(1)));
    ExecutorService threads = Executors.newFixedThreadPool(4 * PAIRS + 4);
    try (LimitedLoad limited = new LimitedLoad(own, domain)) {
      List<CompletableFuture<Void>> works = new ArrayList<>(load.start(PAIRS, threads));
      works.addAll(ordered.start(1, threads));
      load.awaitAcknowledged(MESSAGES / 4);
      ordered.awaitAcknowledged(IN_ORDER);
      limited.awaitProgress();
      long killed = System.nanoTime();
      redriveWhileANodeDies(parked);
      limited.awaitProgress();
      limited.verify();
      load.awaitAcknowledged(load.acknowledged().size() + MESSAGES / 4);
      ordered.awaitAcknowledged(ordered.acknowledged().size() + IN_ORDER);
      own.node(1).start().awaitReady();
      load.awaitAcknowledged(MESSAGES);
      load.stopProducing();
      ordered.stopProducing();
      CompletableFuture.allOf(works.toArray(CompletableFuture[]::new)).get(5, TimeUnit.MINUTES);
      System.out.println("SURVIVOR " + load.survivorAround(killed, Duration.ofSeconds(10)));
    } finally {
      threads.shutdownNow();
    }

    assertThat(ordered.tooEarly()).as("received before the previous one of their key").isEmpty();
    assertNothingLost(competing, load);
    assertNothingLost(strict, ordered);
    try (Connection database = own.openDatabase()) {
      QueueBooks rows = new QueueBooks(database, parked);
      rows.requireRight();
      assertThat(rows.count(1)).as("redriven").isEqualTo(DEAD / 2);
      assertThat(rows.count(4)).as("still parked, with another reason").isEqualTo(DEAD / 2);
      assertThat(rows.generations()).as("lowest and highest generation").containsExactly(1L, 2L);
    }
  }

  private static void assertNothingLost(RestQueue queue, QueueLoad load) throws SQLException {
    assertThat(load.lost()).as("sent but not acknowledged").isEmpty();
    assertThat(load.acknowledgedTwice()).as("acknowledged twice").isEmpty();
    try (Connection database = own.openDatabase()) {
      QueueBooks rows = new QueueBooks(database, queue);
      rows.requireRight();
      assertThat(rows.count(3)).isEqualTo(load.acknowledged().size());
    }
  }

  /** Both nodes run the job, but only one logs that it waits, and that it continues. */
  @Test
  void refusedRedriveIsLoggedByOnlyOneNode() throws Exception {
    List<ServerLog> logs = List.of(ServerLog.fromNow(own, 0), ServerLog.fromNow(own, 1));
    RestQueue inconsistent = RestQueue.in(domain, Map.of("maxAttempts", 1));
    RestQueue consistent = RestQueue.in(domain, Map.of("maxAttempts", 1));
    String refused = startRedrive(inconsistent, 12);
    await().atMost(LIMIT).until(() -> redriven(refused) > 0);
    try (Connection database = own.openDatabase();
        Statement statement = database.createStatement()) {
      statement.executeUpdate(
          "UPDATE queue_counter c JOIN queue q ON q.id = c.queue_id SET c.inconsistent_since ="
              + " UTC_TIMESTAMP(3) WHERE q.name = '%s'".formatted(inconsistent.name()));
    }
    String other = startRedrive(consistent, 4);
    await().atMost(LIMIT).until(() -> isDone(other));
    assertThat(isDone(refused)).isFalse();

    own.admin(0)
        .post(
            "/admin/check/repair",
            Map.of("domain", inconsistent.domain(), "queue", inconsistent.name()))
        .expect(200);

    await().atMost(LIMIT).until(() -> isDone(refused));
    assertThat(redriven(refused)).isEqualTo(12);
    String id = refused.substring(refused.lastIndexOf('/') + 1);
    await()
        .atMost(LIMIT)
        .untilAsserted(
            () -> assertThat(redriveLines(logs)).anyMatch(line -> line.endsWith(" continues.")));
    assertThat(redriveLines(logs))
        .satisfiesExactlyInAnyOrder(
            line ->
                assertThat(line)
                    .contains("WARN")
                    .endsWith(id + " waits. Its queue refuses it: RECOVERY_REQUIRED."),
            line -> assertThat(line).contains("INFO").endsWith(id + " continues."));
  }

  private static List<String> redriveLines(List<ServerLog> logs) {
    return logs.stream()
        .flatMap(log -> log.lines().stream())
        .filter(line -> line.contains("The redrive job "))
        .toList();
  }

  /** Parks messages, and starts a job that redrives one per second. Returns the path of the job. */
  private static String startRedrive(RestQueue queue, int messages) {
    queue.enqueueAll(IntStream.range(0, messages).mapToObj(i -> "m" + i).toList());
    Given[] given =
        RestQueue.deliveries(queue.receive(Map.of("maxMessages", messages))).toArray(Given[]::new);
    queue.settle("nack", given).expect(200);
    String path = queue.path() + "/dead-letters/redrive";
    return path
        + "/"
        + queue
            .caller()
            .post(path, Map.of("max", 100, "ratePerSecond", 1))
            .expect(202)
            .text("jobId");
  }

  private static boolean isDone(String path) {
    return own.admin(0).get(path).expect(200).text("state").equals("DONE");
  }

  private static void redriveWhileANodeDies(RestQueue queue) {
    long begun = System.nanoTime();
    Reply job =
        queue
            .as(own.admin(1))
            .caller()
            .post(
                queue.path() + "/dead-letters/redrive",
                Map.of(
                    "max",
                    DEAD,
                    "ratePerSecond",
                    DEAD / Soak.size(10, 40),
                    "filter",
                    Map.of("reason", "OUT_OF_STOCK")))
            .expect(202);
    String path = queue.path() + "/dead-letters/redrive/" + job.text("jobId");

    await().atMost(LIMIT).until(() -> redriven(path) > 0);
    own.node(1).kill();
    long atDeath = redriven(path);
    await().atMost(LIMIT).until(() -> isDone(path));
    System.out.printf(
        "REDRIVE %d, %d of them when a node died, in %.1f s%n",
        DEAD / 2, atDeath, (System.nanoTime() - begun) / 1e9);

    assertThat(atDeath).isLessThan(DEAD / 2);
    assertThat(redriven(path)).isEqualTo(DEAD / 2);
  }

  private static long redriven(String path) {
    return own.admin(0).get(path).expect(200).json().path("redriven").asLong();
  }

  /** Parks messages, half of them for one reason and half for another. */
  private static void park(RestQueue queue, int number) {
    Together.call(PARKERS, parker -> parkPart(queue, "m" + parker + "-", number / PARKERS));
  }

  /** Each thread sends 100 messages before it receives 100, so there are always enough. */
  private static int parkPart(RestQueue queue, String prefix, int number) {
    for (int from = 0; from < number; from += 100) {
      int first = from;
      queue.enqueueAll(IntStream.range(0, 100).mapToObj(i -> prefix + (first + i)).toList());
      List<String> tokens =
          RestQueue.deliveries(
                  queue.receive(
                      Map.of("maxMessages", 100, "maxBytes", 1_000_000, "leaseSeconds", 300)))
              .stream()
              .map(Given::token)
              .toList();
      assertThat(tokens).hasSize(100);
      queue.settle("nack", tokens.subList(0, 50), Map.of("reason", "OUT_OF_STOCK")).expect(200);
      queue.settle("nack", tokens.subList(50, 100), Map.of("reason", "OTHER")).expect(200);
    }
    return number;
  }
}
