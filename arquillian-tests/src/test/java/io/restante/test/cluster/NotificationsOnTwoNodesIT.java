package io.restante.test.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.restante.test.commit.Step;
import io.restante.test.commit.Steps;
import io.restante.test.decision.Host;
import io.restante.test.decision.Ledger;
import io.restante.test.encryption.StoredBodies;
import io.restante.test.fixture.Lease;
import io.restante.test.fixture.RestLeases;
import io.restante.test.fixture.TestDomain;
import io.restante.test.fixture.TestPrincipal;
import io.restante.test.group.RestGroup;
import io.restante.test.harness.Dispatch;
import io.restante.test.harness.LiveSettings;
import io.restante.test.harness.Management;
import io.restante.test.harness.OnTwoNodes;
import io.restante.test.harness.OwnServer;
import io.restante.test.harness.Reply;
import io.restante.test.harness.TwoNodes;
import io.restante.test.mailbox.RestMailbox;
import io.restante.test.queue.RestQueue;
import io.restante.test.start.Timers;
import io.restante.test.topic.RestTopic;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Each cause of a notification. Node 0 makes the change, and the consumer waits on either node. The
 * periodic comparison and the timer of queues are off, so without a notification the answer is
 * empty.
 */
@OnTwoNodes
@Isolated
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class NotificationsOnTwoNodesIT {
  private static final String SKIP = "restante.clock.skip-comparisons";
  private static final Map<String, ?> LONG_LEASE = Map.of("leaseSeconds", 120);
  private static final Map<String, ?> STRICT = Map.of("ordering", "STRICT_PER_KEY");
  private static final Map<String, ?> ONLY_KEY_A = Map.of("filter", Map.of("keys", List.of("a")));

  private static final List<LiveSettings> settings = new ArrayList<>();
  private static OwnServer own;
  private static TestDomain domain;

  @Retention(RetentionPolicy.RUNTIME)
  @ParameterizedTest(name = "the consumer waits on node {0}")
  @ValueSource(ints = {0, 1})
  @interface OnEachNode {}

  @BeforeAll
  static void removeTheSafetyNets() {
    own = TwoNodes.running();
    domain = TestDomain.newDomain(own.admin(0));
    settings.add(own.settings(0).set(SKIP, "true"));
    settings.add(own.settings(1).set(SKIP, "true"));
    changeTimers(Timers::suspend);
    // The nodes compare as long as a stopped node has rows.
    await().atMost(Duration.ofMinutes(1)).until(() -> announcers() == 2);
  }

  @AfterAll
  static void restore() {
    changeTimers(Timers::activate);
    settings.forEach(LiveSettings::close);
  }

  @OnEachNode
  void sendReleaseDelayAndShortenedLease(int node) {
    RestQueue queue = queue(Map.of("maxAttempts", 10));
    returnInEachWay(node, queue, delivery(node, queue, () -> queue.enqueue("m").expect(201)));
    RestGroup group = group(Map.of("maxAttempts", 10));
    returnInEachWay(node, group, delivery(node, group, () -> group.publish("m")));
  }

  private static void returnInEachWay(int node, RestLeases<?, ?> source, Lease first) {
    Lease second = delivery(node, source, () -> source.result("release", first));
    Lease third =
        delivery(node, source, () -> source.result("nack", second, Map.of("delaySeconds", 1)));
    delivery(node, source, () -> source.result("renew", third, Map.of("leaseSeconds", 1)));
  }

  @OnEachNode
  void expiryOfALeaseThatAnotherConsumerTookDuringTheWait(int node) {
    RestQueue queue = queue(Map.of());
    compete(node, queue, () -> queue.enqueue("m").expect(201));
    RestGroup group = group(Map.of());
    compete(node, group, () -> group.publish("m"));
  }

  private static void compete(int node, RestLeases<?, ?> source, Runnable send) {
    CompletableFuture<Reply> first = waiting(0, source, Map.of("leaseSeconds", 1));
    CompletableFuture<Reply> second = waiting(node, source, Map.of("leaseSeconds", 1));
    send.run();
    assertThat(List.of(only(source, first).attempt(), only(source, second).attempt()))
        .containsExactlyInAnyOrder(1, 2);
  }

  @OnEachNode
  void delayedSendForASelector(int node) {
    RestQueue queue = queue(Map.of());
    CompletableFuture<Reply> reply = waiting(node, queue, Map.of("selector", "region = 'eu'"));

    queue.enqueue("other").expect(201);
    String soon = Instant.ofEpochMilli(System.currentTimeMillis() + 1_000).toString();
    queue.enqueue("m", Map.of("headers", Map.of("region", "eu"), "notBefore", soon)).expect(201);

    assertThat(only(queue, reply).id()).isEqualTo("m");
  }

  @OnEachNode
  void freeKeyOrLimit(int node) {
    for (Map<String, ?> policy :
        List.of(
            STRICT,
            Map.of("maxInFlightMessages", 1),
            Map.of("maxInFlightPerKey", 1),
            Map.of("maxInFlightBytes", 400, "payloadLimitBytes", 400))) {
      RestQueue queue = queue(policy);
      String key = policy.equals(STRICT) ? "orderingKey" : "fairnessKey";
      for (String id : List.of("a1", "a2")) {
        queue.enqueue(id, Map.of(key, "a", "payload", "x".repeat(300))).expect(201);
      }
      Lease first = queue.take(LONG_LEASE);
      assertThat(delivery(node, queue, () -> queue.result("ack", first)).id()).isEqualTo("a2");
    }
    for (Map<String, ?> limit : List.of(STRICT, Map.of("maxWindow", 1))) {
      RestGroup group = group(limit);
      group.publishWithKeys("a1", "a2");
      Lease first = group.take(LONG_LEASE);
      assertThat(delivery(node, group, () -> group.result("ack", first)).id()).isEqualTo("a2");
    }
  }

  @OnEachNode
  void endOfTheWaitForTheRateLimit(int node) {
    RestQueue queue = queue(Map.of("maxLeasesPerSecond", 1));
    queue.enqueueAll(List.of("m1", "m2"));
    queue.take(LONG_LEASE);

    assertThat(queue.as(own.admin(node)).take(Map.of("waitSeconds", 25)).id()).isEqualTo("m2");
  }

  @OnEachNode
  void raisedLimit(int node) {
    RestQueue queue = queue(Map.of("maxInFlightMessages", 1));
    queue.enqueueAll(List.of("m1", "m2"));
    queue.take(LONG_LEASE);
    delivery(node, queue, () -> queue.put(Map.of("maxInFlightMessages", 2)).expect(200));

    RestGroup group = group(Map.of("maxWindow", 1));
    group.publish("e1", "e2");
    group.take(LONG_LEASE);
    delivery(node, group, () -> group.put(Map.of("maxWindow", 2)).expect(200));
  }

  @OnEachNode
  void redriveReplayAndSeek(int node) {
    RestQueue queue = queue(Map.of("maxAttempts", 1));
    queue.enqueue("m").expect(201);
    queue.result("nack", queue.take(LONG_LEASE));
    queue.result("nack", delivery(node, queue, () -> queue.act("redrive", "m").expect(200)));
    delivery(node, queue, () -> queue.startRedrive(Map.of("max", 1)).expect(202));

    RestGroup group =
        group(Map.of("maxAttempts", 1, "parkedHead", "BLOCK", "ordering", "STRICT_PER_KEY"));
    group.publishWithKeys("a1");
    group.result("nack", group.take(LONG_LEASE));
    group.result(
        "ack",
        delivery(node, group, () -> group.redrive(Map.of("positions", List.of(1))).expect(200)));
    group.result("ack", delivery(node, group, () -> group.replay(Map.of("key", "a")).expect(200)));
    Map<String, ?> seek =
        Map.of(
            "to", "BEGINNING", "expectedGeneration", group.counter("generation"), "resume", true);
    delivery(node, group, () -> group.caller().post(group.path() + "/seek", seek).expect(200));
  }

  @OnEachNode
  void repair(int node) {
    RestQueue queue = queue(Map.of("maxInFlightMessages", 1));
    queue.enqueue("m").expect(201);
    change(queue, "c.in_flight_messages = 1");

    Map<String, ?> address = Map.of("domain", queue.domain(), "queue", queue.name());
    delivery(node, queue, () -> queue.caller().post("/admin/check/repair", address).expect(200));
  }

  @OnEachNode
  void publishForAFilterAndForAReader(int node) {
    RestGroup group = group(ONLY_KEY_A);
    CompletableFuture<Reply> read = group.topic().as(own.admin(node)).readAsync("waitSeconds=25");

    assertThat(delivery(node, group, () -> group.publishWithKeys("b1", "a1")).id()).isEqualTo("a1");
    assertThat(RestTopic.ids(read.join())).containsExactly("b1", "a1");
  }

  @OnEachNode
  void submitAndReleaseFromTheQuarantine(int node) {
    RestMailbox mailbox = domain.mailbox();
    assertThat(pull(node, mailbox, () -> mailbox.submit("m").expect(201))).containsExactly("m");
    StoredBodies bodies = StoredBodies.of(mailbox, own::openDatabase);
    bodies.flip(1, 20);
    mailbox.quarantine(1).expect(200);
    bodies.flipQuarantined(1, 20);

    assertThat(pull(node, mailbox, () -> mailbox.release(1))).containsExactly("m");
  }

  @OnEachNode
  void rollbackOfATransactionThatHasLockedAnExpiredLease(int node) throws SQLException {
    RestQueue queue = Steps.withGate(own::openDatabase, queue(Map.of()));
    queue.enqueue("m").expect(201);
    Instant end = Instant.parse(queue.take(Map.of("leaseSeconds", 1)).leaseUntil());
    try (Connection application =
        lock(
            "queue_message WHERE queue_id = (SELECT id FROM queue WHERE name = '%s')"
                .formatted(queue.name()))) {
      await().until(() -> Instant.now().isAfter(end));
      CompletableFuture<Reply> reply = waiting(node, queue, Map.of());

      application.rollback();

      assertThat(only(queue, reply).attempt()).isEqualTo(2);
    }
  }

  @Test
  void sendAndAcknowledgementAtTheCommitOfAnApplication() {
    try (Steps application = Steps.on(own, 0)) {
      for (int node : List.of(0, 1)) {
        RestQueue queue =
            Steps.withGate(own::openDatabase, queue(Map.of("maxInFlightMessages", 1)));
        RestQueue.Given first =
            delivery(node, queue, () -> application.commit(new Step().send(queue, "first")));
        queue.enqueue("second").expect(201);
        delivery(node, queue, () -> application.commit(new Step().ack(queue, first)));
      }
    }
  }

  @Test
  void endOfAPreparedCommit(@TempDir Path directory) {
    try (Host host = Host.of(own, 0)) {
      Ledger ledger =
          new Ledger(
              host.datasource("Waits", "jdbc:h2:" + directory.resolve("waits"), "sa", "sa"),
              Map.of());
      ledger.commit("sql Waits " + Ledger.table("h2"));
      for (int node : List.of(0, 1)) {
        RestQueue queue = Ledger.queue(host, Map.of());
        Ledger.Held send = ledger.hold("sql Waits SELECT 1;send " + queue.name() + " text");
        queue.result("release", delivery(node, queue, send::commit));
        Ledger.Held pin = ledger.hold("sql Waits SELECT 1;receive " + queue.name());
        delivery(node, queue, pin::abort);
      }
    }
  }

  /** A paused resource refuses each receive, so no consumer waits for a resume. */
  @OnEachNode
  void pauseRefusesTheWaitingConsumer(int node) {
    RestQueue queue = queue(Map.of());
    RestGroup group = group(Map.of());
    RestGroup filtered = group(ONLY_KEY_A);
    RestGroup pausing = group(Map.of("maxAttempts", 1, "parkedHead", "PAUSE"));
    pausing.publish("e");
    Lease poison = pausing.take(LONG_LEASE);

    List<String> codes =
        List.of(
            refusal(node, queue, queue::pause),
            refusal(node, group, group::pause),
            refusal(node, filtered, filtered.topic()::pause),
            refusal(node, pausing, () -> pausing.result("nack", poison)),
            refusal(node, queue(Map.of()), () -> Dispatch.pause(own.admin(0))));
    Dispatch.resume(own.admin(0));
    Dispatch.awaitOnNode(own.rootUri(1), "RUNNING");

    assertThat(codes).containsOnly("DISPATCH_PAUSED");
  }

  @OnEachNode
  void deletionOrLostGrantRefusesTheWaitingConsumer(int node) {
    RestQueue queue = queue(Map.of());
    TestPrincipal consumer = domain.principalWith("queue:consume");
    CompletableFuture<Reply> reply =
        waiting(
            queue
                .as(own.admin(node).withToken(consumer.token()))
                .receiveAsync(Map.of("waitSeconds", 25)));
    domain.replaceGrants(consumer);
    assertThat(earlyCode(reply)).isEqualTo("NOT_FOUND");

    assertThat(refusal(node, queue, () -> queue.delete(false).expect(204))).isEqualTo("NOT_FOUND");
    RestGroup group = group(Map.of());
    assertThat(refusal(node, group, () -> group.delete().expect(204))).isEqualTo("NOT_FOUND");
  }

  @Test
  void onlyThePeriodicComparisonFindsAChangeWithoutANotification() {
    RestQueue queue = queue(Map.of());
    CompletableFuture<Reply> longer = waiting(0, queue, Map.of());
    CompletableFuture<Reply> shorter = waiting(0, queue, Map.of("waitSeconds", 3));
    change(queue, "q.paused = TRUE, c.arrivals = c.arrivals + 1");

    assertThat(RestQueue.deliveries(shorter.join())).as("no read at the end").isEmpty();
    try {
      settings.get(0).set(SKIP, "false");
      assertThat(earlyCode(longer)).isEqualTo("DISPATCH_PAUSED");
    } finally {
      settings.get(0).set(SKIP, "true");
    }
  }

  @Test
  @Order(Integer.MAX_VALUE)
  void nodeThatDiesBetweenACommitAndItsAnnouncement() throws SQLException {
    RestQueue queue = queue(Map.of());
    queue.as(own.admin(1)).enqueue("warm").expect(201);
    queue.result("ack", queue.take(LONG_LEASE));
    CompletableFuture<Reply> reply = waiting(0, queue, Map.of());
    settings.remove(1).close();
    try (Connection announcements = lock("announcement FORCE INDEX (PRIMARY)")) {
      queue.as(own.admin(1)).enqueue("m").expect(201);

      own.node(1).kill();

      assertThat(reply).succeedsWithin(Duration.ofSeconds(5));
      announcements.rollback();
    }
    assertThat(only(queue, reply).id()).isEqualTo("m");
    await().atMost(Duration.ofMinutes(1)).until(() -> announcers() == 1);
  }

  private static RestQueue queue(Map<String, ?> policy) {
    return RestQueue.in(domain, policy);
  }

  private static RestGroup group(Map<String, ?> fields) {
    return RestGroup.of(RestTopic.in(domain, Map.of()), fields);
  }

  /** Asserts that a consumer waits before a change, and gets one delivery after it. */
  private static <D extends Lease> D delivery(int node, RestLeases<?, D> source, Runnable change) {
    CompletableFuture<Reply> reply = waiting(node, source, LONG_LEASE);
    change.run();
    return only(source, reply);
  }

  private static <D extends Lease> D only(RestLeases<?, D> source, CompletableFuture<Reply> reply) {
    List<D> deliveries = source.deliveriesOf(reply.join());
    assertThat(deliveries).hasSize(1);
    return deliveries.get(0);
  }

  private static String refusal(int node, RestLeases<?, ?> source, Runnable change) {
    CompletableFuture<Reply> reply = waiting(node, source, Map.of());
    change.run();
    return earlyCode(reply);
  }

  /** The check at the end of the wait would also find some refusals. */
  private static String earlyCode(CompletableFuture<Reply> reply) {
    assertThat(reply).succeedsWithin(Duration.ofSeconds(15));
    return reply.join().code();
  }

  private static List<String> pull(int node, RestMailbox mailbox, Runnable change) {
    CompletableFuture<Reply> reply =
        waiting(
            own.admin(node).sendAsync("GET", mailbox.path() + "/envelopes?waitSeconds=25", null));
    change.run();
    return RestMailbox.ids(reply.join());
  }

  private static CompletableFuture<Reply> waiting(
      int node, RestLeases<?, ?> source, Map<String, ?> fields) {
    Map<String, Object> request = new HashMap<>(fields);
    request.putIfAbsent("waitSeconds", 25);
    return waiting(source.as(own.admin(node)).receiveAsync(request));
  }

  private static CompletableFuture<Reply> waiting(CompletableFuture<Reply> reply) {
    await().during(Duration.ofMillis(500)).untilAsserted(() -> assertThat(reply).isNotDone());
    return reply;
  }

  private static void change(RestQueue queue, String assignments) {
    own.executeBesideTheNodes(
        "UPDATE queue_counter c JOIN queue q ON q.id = c.queue_id SET c.stamp = c.stamp + 1, %s WHERE q.name = '%s'"
            .formatted(assignments, queue.name()));
  }

  /** Returns a transaction that has locked rows, and the gaps between them. */
  private static Connection lock(String rows) throws SQLException {
    Connection connection = own.openDatabase();
    connection.setTransactionIsolation(Connection.TRANSACTION_REPEATABLE_READ);
    try (Statement statement = connection.createStatement()) {
      statement.execute("SET innodb_snapshot_isolation = OFF");
      connection.setAutoCommit(false);
      statement.execute("SELECT * FROM " + rows + " FOR UPDATE");
    }
    return connection;
  }

  private static long announcers() throws SQLException {
    return own.queryNumber("SELECT COUNT(DISTINCT announcer) FROM announcement");
  }

  private static void changeTimers(BiConsumer<Management, String> change) {
    for (int node = 0; node < own.size(); node++) {
      if (own.node(node).isRunning()) {
        try (Management management = own.management(node)) {
          change.accept(management, "apply due transitions of messages");
        }
      }
    }
  }
}
