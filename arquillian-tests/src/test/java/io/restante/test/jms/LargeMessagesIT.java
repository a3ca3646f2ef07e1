package io.restante.test.jms;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.restante.test.fixture.TestDomain;
import io.restante.test.group.RestGroup;
import io.restante.test.harness.OnOwnServer;
import io.restante.test.harness.OwnServer;
import io.restante.test.harness.Program;
import io.restante.test.harness.Reply;
import io.restante.test.harness.ServerLog;
import io.restante.test.queue.RestQueue;
import io.restante.test.request.Refusals;
import io.restante.test.topic.RestTopic;
import jakarta.jms.InvalidDestinationRuntimeException;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.JMSRuntimeException;
import jakarta.jms.Queue;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.qpid.jms.JmsConnectionFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * Messages of 15 MiB on a node with a heap of 1 GiB, and with the {@code max_allowed_packet} of
 * Debian. AMQP clients may create queues and topics on this node.
 *
 * <p>The class runs alone. Twenty clients need all of two slow cores to keep the wait of a send
 * below 30 seconds.
 */
@OnOwnServer
@Isolated
class LargeMessagesIT {
  private static final int LARGEST = 15 << 20;
  private static final int CLIENTS = 20;
  private static final Map<String, ?> LARGE =
      Map.of(
          "payloadLimitBytes", LARGEST, "maxStoredBytes", 4L << 30, "maxInFlightBytes", 4L << 30);

  /** The limit includes the headers. */
  private static final byte[] BYTES = new byte[LARGEST - 1_000];

  private static OwnServer own;

  private final TestDomain domain = TestDomain.newDomain(own.admin(0));
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final AtomicInteger overloads = new AtomicInteger();

  @BeforeAll
  static void start() {
    new Random(1).nextBytes(BYTES);
    own =
        OwnServer.builder()
            .likeProduction()
            .databaseOption("--max-allowed-packet=16M")
            .property("restante.amqp.auto-create", "true")
            .start();
  }

  @AfterAll
  static void stop() {
    if (own != null) {
      own.close();
    }
  }

  @AfterEach
  void stopThreads() {
    threads.shutdownNow();
  }

  /** A trigger holds the transaction of the large message at a lock of the test. */
  @Test
  void smallMessagePassesALargeOneThatIsBeingCommitted() throws Exception {
    RestQueue large = RestQueue.in(domain, LARGE);
    RestQueue small = RestQueue.in(domain, Map.of());
    own.administerDatabase(
        "CREATE TRIGGER held BEFORE INSERT ON queue_body FOR EACH ROW"
            + " DO IF(LENGTH(NEW.body) > 2000000, GET_LOCK('large', 50) + RELEASE_LOCK('large'), 0)");
    try (Connection holder = own.openAsAdministrator(own.database());
        Statement statement = holder.createStatement()) {
      statement.execute("DO GET_LOCK('large', 50)");
      Future<Reply> sent =
          threads.submit(
              () -> large.enqueue("held", binary(Base64.getEncoder().encodeToString(BYTES))));
      String waiting = "SELECT 1 FROM information_schema.processlist WHERE state = 'User lock'";
      await().until(() -> statement.executeQuery(waiting).next());

      roundTrip(small);

      assertThat(statement.executeQuery(waiting).next()).as("the large one still waits").isTrue();
      statement.execute("DO RELEASE_LOCK('large')");
      sent.get().expect(201);
    } finally {
      own.administerDatabase("DROP TRIGGER held");
    }
  }

  /** Half of the clients use REST. The test prints the time of small messages, and has no bar. */
  @Test
  void twentyClientsSendAndReceiveWhileSmallMessagesGoOn() {
    RestQueue large = RestQueue.in(domain, LARGE);
    RestQueue small = RestQueue.in(domain, Map.of("maxInFlightMessages", 100_000));
    IntStream.range(0, 100).forEach(i -> roundTrip(small));
    String payload = Base64.getEncoder().encodeToString(BYTES);

    CompletableFuture<Void> clients =
        CompletableFuture.allOf(
            IntStream.range(0, CLIENTS)
                .<Runnable>mapToObj(
                    i -> i % 2 == 0 ? () -> overAmqp(large) : () -> overRest(large, payload))
                .map(client -> CompletableFuture.runAsync(client, threads))
                .toArray(CompletableFuture<?>[]::new));
    LongSummaryStatistics millis = new LongSummaryStatistics();
    while (!clients.isDone()) {
      millis.accept(roundTrip(small));
    }

    clients.join();
    System.out.println("Milliseconds to send and receive a small message: " + millis);
    System.out.println("Large sends that were repeated: " + overloads);
    assertThat(millis.getCount()).isGreaterThan(CLIENTS);
    await().until(() -> large.counter("storedMessages") == 0);
  }

  /** A lock holds the writes up, so they wait in the pipelines, beside an open transaction. */
  @Test
  void largeSharesOfTheHeapAreFilledTogether() throws Exception {
    ServerLog log = ServerLog.fromNow(own);
    RestQueue large = RestQueue.in(domain, LARGE);
    List<Supplier<Reply>> batches = new ArrayList<>();
    for (int i = 0; i < 4; i++) {
      String payload = "x".repeat(60_000);
      Map<String, ?> message =
          Map.of("queue", RestQueue.in(domain, LARGE).name(), "payload", payload);
      RestTopic topic = RestTopic.in(domain, Map.of("maxBytes", 4L << 30));
      batches.add(batch("messages", id -> RestQueue.message(id, message)));
      batches.add(batch("events", id -> topic.item(id, Map.of("payload", payload))));
    }
    String payload = Base64.getEncoder().encodeToString(BYTES);
    List<Future<Reply>> replies = new ArrayList<>();
    try (JMSContext jms =
            factory(own.adminToken(), "").createContext(JMSContext.SESSION_TRANSACTED);
        Connection locks = own.openDatabase();
        Statement statement = locks.createStatement()) {
      IntStream.range(0, 3)
          .forEach(i -> jms.createProducer().send(jms.createQueue(large.path()), BYTES));
      statement.execute("LOCK TABLES queue_counter READ, topic_counter READ");
      for (int round = 0; round < 4; round++) {
        batches.forEach(batch -> replies.add(threads.submit(batch::get)));
        replies.add(threads.submit(() -> large.enqueue(TestDomain.unique("m"), binary(payload))));
      }
      await()
          .atMost(Duration.ofSeconds(50))
          .until(() -> replies.stream().filter(Future::isDone).count() >= 4);
      statement.execute("UNLOCK TABLES");
      for (Future<Reply> reply : replies) {
        assertThat(reply.get().json().findValuesAsText("code")).isSubsetOf("OVERLOADED");
      }
      jms.commit();
    }

    assertThat(large.counter("storedMessages")).isGreaterThanOrEqualTo(3);
    assertThat(log.lines()).noneMatch(line -> line.contains("OutOfMemoryError"));
  }

  /** Returns a request with 6 MB of new items. */
  private Supplier<Reply> batch(String route, Function<String, Map<String, Object>> item) {
    return () ->
        domain
            .admin()
            .post(
                "/domains/" + domain.domain() + "/" + route,
                Map.of(
                    "items",
                    Stream.generate(() -> item.apply(TestDomain.unique("i"))).limit(100).toList()));
  }

  @Test
  void hundredMessagesAreInFlight() throws JMSException {
    RestQueue queue = RestQueue.in(domain, LARGE);
    try (JMSContext jms = connect(own.adminToken(), "")) {
      Queue large = jms.createQueue(queue.path());
      IntStream.range(0, 100).forEach(i -> jms.createProducer().send(large, BYTES));
    }

    for (int i = 0; i < 100; i++) {
      assertThat(queue.receive(Map.of("leaseSeconds", 300)).expect(200).bytes().length)
          .isGreaterThan(LARGEST);
    }

    assertThat(queue.counter("inFlightMessages")).isEqualTo(100);
    domain.admin().delete(queue.path() + "?force=true").expect(204);
  }

  @Test
  void largerMessageIsRefusedWithTheLimit() {
    RestQueue queue = RestQueue.in(domain, LARGE);
    byte[] larger = new byte[LARGEST + 1];

    assertThat(
            queue.enqueue("m", binary(Base64.getEncoder().encodeToString(larger))).text("detail"))
        .contains(Integer.toString(LARGEST));
    try (JMSContext jms = connect(own.adminToken(), "")) {
      assertThatThrownBy(() -> jms.createProducer().send(jms.createQueue(queue.path()), larger))
          .hasMessageContaining(Integer.toString(LARGEST));
    }
    Refusals.requireInvalid(
        queue.put(Map.of("payloadLimitBytes", LARGEST + 1)), "payloadLimitBytes");
    assertThat(queue.counter("storedMessages")).isZero();
  }

  @Test
  void largeEventReachesAReaderAndComesAloneToAGroup() {
    RestTopic topic = RestTopic.in(domain, Map.of("payloadLimitBytes", LARGEST));
    RestGroup group = RestGroup.of(topic, Map.of());
    topic.publishBytes("large", BYTES.length).expect(201);
    topic.publish("small").expect(201);

    assertThat(RestTopic.ids(topic.read("after=0"))).containsExactly("large", "small");
    assertThat(group.consume(10)).containsExactly("large");
    assertThat(group.consume(10)).containsExactly("small");
  }

  @Test
  void batchAndAtomicCommandSendLargeMessagesThatAForwardMoves() {
    RestQueue source = RestQueue.in(domain, LARGE);
    RestQueue target = RestQueue.in(domain, LARGE);
    String payload = "x".repeat(BYTES.length);
    Map<String, ?> fields = Map.of("queue", source.name(), "payload", payload);
    String path = "/domains/" + domain.domain();

    domain
        .admin()
        .post(path + "/messages", Map.of("items", List.of(RestQueue.message("m1", fields))));
    domain
        .admin()
        .withKey("key")
        .post(path + "/commands", Map.of("messages", List.of(RestQueue.message("m2", fields))))
        .expect(200);
    domain
        .admin()
        .put(
            source.path() + "/forward",
            Map.of("domain", domain.domain(), "queue", target.name(), "prefix", "moved."))
        .expect(201);

    for (String id : List.of("moved.m1", "moved.m2")) {
      RestQueue.Given moved = target.take(Map.of("waitSeconds", 25));
      assertThat(moved.id()).isEqualTo(id);
      assertThat(moved.payload().asText().length()).isEqualTo(payload.length());
    }
  }

  @Test
  void eachRowOfADumpFitsIntoAPacket(@TempDir Path directory) throws IOException {
    RestTopic.in(domain, Map.of("payloadLimitBytes", LARGEST))
        .publishBytes("e1", LARGEST)
        .expect(201);

    own.database().dumpTo(directory.resolve("dump"));

    try (Stream<String> lines = Files.lines(directory.resolve("dump"), ISO_8859_1)) {
      assertThat(lines.mapToInt(String::length).max().orElseThrow()).isBetween(LARGEST, 16 << 20);
    }
  }

  @Test
  void clientCreatesWhatItMayManage() throws JMSException {
    RestQueue queue = RestQueue.named(domain, "orders");
    RestTopic topic = RestTopic.named(domain, "news");
    try (JMSContext jms = connect(domain.principalWith("queue:enqueue").token(), "")) {
      assertThatThrownBy(() -> jms.createProducer().send(jms.createQueue(queue.path()), "text"))
          .isInstanceOf(InvalidDestinationRuntimeException.class);
    }

    try (JMSContext jms = connect(own.adminToken(), "")) {
      JMSConsumer subscriber = jms.createConsumer(jms.createTopic(topic.path()));
      jms.createProducer()
          .send(jms.createQueue(queue.path()), "order")
          .send(jms.createTopic(topic.path()), "news");

      assertThat(JmsRulesContract.next(subscriber)).isEqualTo("news");
    }
    assertThat(queue.take().payload().asText()).isEqualTo("order");
  }

  /** Lets curl measure, because the large messages cause long pauses in this JVM. */
  private static long roundTrip(RestQueue queue) {
    String message = "{\"messageId\":\"%s\",\"payload\":1}".formatted(TestDomain.unique("m"));
    return millisOfPost(queue.path() + "/messages", message)
        + millisOfPost(queue.path() + "/receive", "{}");
  }

  private static long millisOfPost(String path, String body) {
    List<String> curl =
        List.of(
            "curl",
            "--silent",
            "--fail",
            "--max-time",
            "30",
            "--noproxy",
            "*",
            "--output",
            "/dev/null",
            "--write-out",
            "%{time_total}",
            "--oauth2-bearer",
            own.adminToken(),
            "--header",
            "Content-Type: application/json",
            "--data",
            body,
            own.baseUri(0) + path);
    return Math.round(Double.parseDouble(Program.of(curl).errorsApart().run()) * 1_000);
  }

  /** Without a prefetch, no client takes the message of another one. */
  private void overAmqp(RestQueue queue) {
    try (JMSContext jms = connect(own.adminToken(), "?jms.prefetchPolicy.all=0")) {
      Queue large = jms.createQueue(queue.path());
      for (int round = 0; round < 2; round++) {
        untilNotOverloaded(() -> jms.createProducer().send(large, BYTES));
        try (JMSConsumer consumer = jms.createConsumer(large)) {
          assertThat(Arrays.mismatch(consumer.receiveBody(byte[].class, 120_000), BYTES))
              .isEqualTo(-1);
        }
      }
    }
  }

  private void overRest(RestQueue queue, String payload) {
    for (int round = 0; round < 2; round++) {
      String id = TestDomain.unique("m");
      untilNotOverloaded(
          () -> {
            Reply reply = queue.enqueue(id, binary(payload));
            assertThat(reply.status()).as("%s", reply).isIn(200, 201);
          });
      RestQueue.Given message = queue.take(Map.of("waitSeconds", 25, "leaseSeconds", 300));
      assertThat(message.payload().asText().equals(payload)).isTrue();
      queue.settle("ack", message).expect(200);
    }
  }

  /** On a busy machine, a send can wait for more than 30 seconds. The node then refuses it. */
  private void untilNotOverloaded(Runnable send) {
    long end = System.nanoTime() + TimeUnit.MINUTES.toNanos(10);
    while (true) {
      try {
        send.run();
        return;
      } catch (AssertionError | JMSRuntimeException refusal) {
        assertThat(refusal.getMessage())
            .containsAnyOf("too many large messages", "too much data at once");
      }
      overloads.incrementAndGet();
      assertThat(end - System.nanoTime()).as("the time for one send").isPositive();
    }
  }

  private static Map<String, ?> binary(String base64) {
    return Map.of("payload", base64, "contentType", "application/octet-stream");
  }

  private static JMSContext connect(String token, String options) {
    return factory(token, options).createContext();
  }

  private static JmsConnectionFactory factory(String token, String options) {
    String uri = "amqpws://127.0.0.1:%d/restante/amqp".formatted(own.node(0).httpPort());
    return new JmsConnectionFactory("test", token, uri + options);
  }
}
