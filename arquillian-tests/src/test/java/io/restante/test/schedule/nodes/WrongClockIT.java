package io.restante.test.schedule.nodes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.restante.test.fixture.TestDomain;
import io.restante.test.group.RestGroup;
import io.restante.test.harness.ExtendedServer;
import io.restante.test.harness.Management;
import io.restante.test.harness.OnExtendedServer;
import io.restante.test.harness.OwnServer;
import io.restante.test.harness.Reply;
import io.restante.test.harness.RestClient;
import io.restante.test.harness.ServerLog;
import io.restante.test.mailbox.RestMailbox;
import io.restante.test.queue.RestQueue;
import io.restante.test.record.RestCollection;
import io.restante.test.start.Timers;
import io.restante.test.topic.RestTopic;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.apache.qpid.jms.JmsConnectionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Steps the clock of a server process with libfaketime. The database keeps the right time. */
@OnExtendedServer
class WrongClockIT {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final int HOUR = 3_600;
  private static final byte[] BODY = {1};

  private final Clock clock = Clock.systemUTC();
  private final OwnServer own = ExtendedServer.running();
  private final TestDomain domain = TestDomain.newDomain(own.admin(0));
  private final RestMailbox mailbox = domain.mailbox();
  private final RestQueue queue = RestQueue.in(domain, Map.of("defaultTtlSeconds", HOUR));
  private final RestCollection collection = RestCollection.in(domain, Map.of());
  private final RestTopic topic = RestTopic.in(domain, Map.of("retainSeconds", HOUR));

  @AfterEach
  void correctTheClock() {
    ExtendedServer.setProcessClock("+0");
    await().atMost(TIMEOUT).until(() -> ready().status() == 200);
  }

  @Test
  void clockThatIsAheadDeletesNothing() throws SQLException {
    String sender = own.admin(0).get("/whoami").text("principalId");
    mailbox.submit("finalized").expect(201);
    mailbox.acknowledge(sender, "finalized");
    mailbox.submit("pending", BODY, Map.of("ttlSeconds", HOUR)).expect(201);
    queue.enqueue("leased").expect(201);
    RestQueue.Given leased = queue.take(Map.of("leaseSeconds", 300));
    queue.enqueue("waiting").expect(201);
    collection.write("key", "old", HOUR).expect(201);
    topic.publish("event").expect(201);
    List<Long> rows = rowsThatAge();

    step("+400d");

    runTasksThatDelete();
    assertThat(mailbox.pendingIds()).isEmpty();
    assertThat(mailbox.delete(false).expect(409).code()).isEqualTo("CONFLICT");
    collection.read("key").expect(404);
    assertThat(collection.ifAbsent().write("key", "new").code()).isEqualTo("REVISION_CONFLICT");
    own.admin(0).post("/admin/prune", Map.of("maxAgeSeconds", HOUR)).expect(503);

    queue.enqueue("new").expect(201);
    assertThat(queue.take(Map.of("leaseSeconds", 1)).id()).isEqualTo("new");
    RestQueue.Given again = queue.take(Map.of("waitSeconds", 20));
    assertThat(again.id()).isEqualTo("new");
    queue.settle("ack", again).expect(200);
    assertThat(rowsThatAge()).zipSatisfy(rows, (now, before) -> assertThat(now >= before).isTrue());

    correctTheClock();

    assertThat(mailbox.pendingIds()).containsExactly("pending");
    assertThat(queue.result("ack", leased)).isEqualTo("ACKED");
    assertThat(queue.drain()).containsExactly("waiting");
    assertThat(collection.read("key").expect(200).text("value")).isEqualTo("old");
    assertThat(topic.readAll(10)).hasSize(1);
  }

  @Test
  void timeToLiveCountsFromTheDatabaseIfTheClockIsBehind() {
    Instant start = clock.instant().minusSeconds(5);
    Instant end = start.plusSeconds(HOUR);

    step("-8d");

    assertThat(time(mailbox.submit("new", BODY, Map.of("ttlSeconds", HOUR)), "expiresAt"))
        .isAfter(end);
    queue.enqueue("new").expect(201);
    assertThat(time(queue.inspect("new"), "expiresAt")).isAfter(end);
    assertThat(queue.drain()).containsExactly("new");
    try (JMSContext jms = connect()) {
      jms.createProducer().setTimeToLive(HOUR * 1_000L).send(jms.createQueue(queue.path()), "jms");
    }
    assertThat(time(queue.inspect(queue.take().id()), "expiresAt")).isAfter(end);
    collection.write("key", "new", HOUR).expect(201);
    assertThat(time(collection.read("key"), "expiresAt")).isAfter(end);
    assertThat(time(topic.publish("event"), "publishedAt")).isAfter(start);
  }

  @Test
  void subscriberLosesNoEventThatOnlyTheWrongClockTakesForExpired() {
    RestGroup group = RestGroup.of(topic, Map.of());
    try (JMSContext jms = connect()) {
      jms.createProducer().setTimeToLive(HOUR * 1_000L).send(jms.createTopic(topic.path()), "kept");

      step("+8d");
      JMSConsumer subscriber = jms.createConsumer(jms.createQueue(group.path()));
      assertThat(subscriber.receive(2_000)).isNull();
      correctTheClock();

      assertThat(subscriber.receiveBody(String.class, TIMEOUT.toMillis())).isEqualTo("kept");
    }
  }

  @Test
  void expiryGoesOnAfterAStep() {
    step("+8d");
    // The timers must see the wrong time, so this poll is longer than the period of the task.
    queue.receive(Map.of("waitSeconds", 12)).expect(200);

    correctTheClock();

    // A run that was planned before the step could still delete the first record.
    for (String key : List.of("first", "second")) {
      collection.write(key, "short", 1).expect(201);
      await().atMost(TIMEOUT).until(() -> collection.counter("recordCount") == 0);
    }
    assertThat(ready().text()).doesNotContain("late by");
  }

  @Test
  void nothingWaitsForTheTimeOfAClockThatWasAhead() throws SQLException {
    RestGroup group = RestGroup.of(topic, Map.of());
    RestQueue parking = RestQueue.in(domain, Map.of("maxAttempts", 1));
    ServerLog log = ServerLog.fromNow(own);
    step("+8d");
    queue.enqueue("leased").expect(201);
    group.publish("leased");
    parking.enqueue("dead").expect(201);
    parking.parkAll();
    queue.take(Map.of("leaseSeconds", 8));
    group.take(Map.of("leaseSeconds", 8));

    correctTheClock();

    assertThat(queue.take(Map.of("waitSeconds", 20)).id()).isEqualTo("leased");
    assertThat(group.take(Map.of("waitSeconds", 20)).id()).isEqualTo("leased");
    assertThat(
            own.queryNumber(
                "SELECT COUNT(*) FROM restante.outbox"
                    + " WHERE available_at > UTC_TIMESTAMP() + INTERVAL 7 DAY"))
        .isZero();
    assertThat(log.lines()).noneMatch(line -> line.contains("A maintenance task has failed"));
  }

  @Test
  void consumerThatWaitsGetsAWithheldMessageAfterTheCorrection() {
    queue.enqueue("withheld").expect(201);
    step("+8d");
    CompletableFuture<Reply> waiting = queue.receiveAsync(Map.of("waitSeconds", 20));
    assertThat(queue.deliveriesOf(queue.receive(Map.of("waitSeconds", 1)))).isEmpty();

    correctTheClock();

    assertThat(queue.deliveriesOf(waiting.join())).hasSize(1);
  }

  @Test
  void clockThatIsAheadNeitherEndsNorLengthensADelay() {
    RestQueue delaying = RestQueue.in(domain, Map.of());
    delaying.enqueue("before", Map.of("notBefore", inAnHour())).expect(201);
    step("+8d");

    try (JMSContext jms = connect()) {
      jms.createProducer()
          .setDeliveryDelay(HOUR * 1_000L)
          .setProperty("_AMQ_DUPL_ID", "jms")
          .send(jms.createQueue(delaying.path()), "");
    }

    assertThat(delaying.drain()).isEmpty();
    assertThat(delaying.counter("storedMessages")).isEqualTo(2);
  }

  @Test
  void clockThatWasBehindShortensNoDeduplication() {
    step("-400d");
    queue.enqueue("finished").expect(201);
    queue.settle("ack", queue.take()).expect(200);
    queue.enqueue("leased").expect(201);
    Map<String, ?> receive = Map.of("requestId", "once", "leaseSeconds", 300);
    long fence = queue.take(receive).fence();

    correctTheClock();
    run("apply due transitions of messages", "delete old receipts");

    assertThat(queue.enqueue("finished").status()).isEqualTo(200);
    assertThat(queue.take(receive).fence()).isEqualTo(fence);
  }

  private String inAnHour() {
    return clock.instant().plusSeconds(HOUR).truncatedTo(ChronoUnit.SECONDS).toString();
  }

  private JMSContext connect() {
    String url = "amqpws://127.0.0.1:" + own.node(0).httpPort() + "/restante/amqp";
    return new JmsConnectionFactory("test", own.adminToken(), url).createContext();
  }

  private void step(String offset) {
    ExtendedServer.setProcessClock(offset);
    await().atMost(TIMEOUT).until(() -> ready().status() == 503);
  }

  private void runTasksThatDelete() {
    run(
        "expire envelopes",
        "delete old tombstones",
        "delete old audit records",
        "delete expired records",
        "apply due transitions of messages",
        "remove old events",
        "delete rows of removed events");
  }

  private void run(String... tasks) {
    try (Management management = own.management(0)) {
      Stream.of(tasks)
          .forEach(
              task ->
                  // The node replaces its timers after a step.
                  await()
                      .atMost(TIMEOUT)
                      .ignoreExceptions()
                      .untilAsserted(() -> Timers.trigger(management, task)));
    }
  }

  private List<Long> rowsThatAge() throws SQLException {
    List<Long> counts = new ArrayList<>();
    for (String table : List.of("tombstone", "audit_record")) {
      counts.add(own.queryNumber("SELECT COUNT(*) FROM restante." + table));
    }
    return counts;
  }

  private static Instant time(Reply reply, String field) {
    return Instant.parse(reply.text(field));
  }

  private Reply ready() {
    return RestClient.at(own.rootUri(0).resolve("health")).get("/ready");
  }
}
