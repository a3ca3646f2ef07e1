package io.restante.test.request;

import static io.restante.test.harness.Management.operation;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.restante.test.fixture.TestDomain;
import io.restante.test.group.RestGroup;
import io.restante.test.harness.InsideServer;
import io.restante.test.harness.MachineSpeed;
import io.restante.test.harness.Management;
import io.restante.test.harness.OnOwnServer;
import io.restante.test.harness.OwnServer;
import io.restante.test.harness.Reply;
import io.restante.test.harness.RestClient;
import io.restante.test.harness.ServerLog;
import io.restante.test.harness.Together;
import io.restante.test.mailbox.RestMailbox;
import io.restante.test.mcp.RawMcp;
import io.restante.test.queue.RestQueue;
import io.restante.test.topic.RestTopic;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.JMSProducer;
import jakarta.jms.JMSRuntimeException;
import jakarta.jms.Queue;
import jakarta.jms.StreamMessage;
import jakarta.jms.TextMessage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.Base64;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.apache.qpid.jms.JmsConnectionFactory;
import org.apache.qpid.jms.message.JmsMessage;
import org.apache.qpid.jms.provider.amqp.message.AmqpJmsMessageFacade;
import org.apache.qpid.proton.amqp.Symbol;
import org.jboss.dmr.ModelNode;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * The largest requests of each shape and interface, on a node with a heap of 512 MiB. After each
 * test, the node has had no {@code OutOfMemoryError}, and its idle heap is as it was.
 */
@OnOwnServer
@Isolated
class SmallHeapIT {
  private static final int MIB = 1 << 20;
  private static final int LARGEST = 15 * MIB;
  private static final int TOO_LARGE = 39 * MIB;
  private static final Map<String, ?> LARGE = Map.of("payloadLimitBytes", LARGEST);
  private static final String DEFAULT_SIZE = "x".repeat(255 << 10);

  /** Less than one large message. The first use of a route loads classes and fills caches. */
  private static final int IDLE_GROWTH = 12 * MIB;

  private static final String EXPENSIVE =
      ("h LIKE '%" + "a_".repeat(250) + "b' OR ").repeat(30) + "h = 'wanted'";

  private static final String LONG_PROPERTY = "a".repeat(24_000);

  /** The selector needs several seconds for so many events with a long property. */
  private static final int EXCLUDED = 200;

  private static OwnServer own;
  private static Duration second;

  private final TestDomain domain = TestDomain.newDomain(own.admin(0));
  private final ServerLog log = ServerLog.fromNow(own);
  private final long idleHeap = heapAfterCollection();

  @BeforeAll
  static void start() {
    own =
        OwnServer.builder()
            .likeProduction()
            .property("restante.mcp", "write")
            .change(0, node -> node.heap("512m"))
            .start();
    try (Management management = own.management(0)) {
      management.deploy(InsideServer.application(ShapeServlet.class, JsonShape.class));
    }
    second = MachineSpeed.scale(Duration.ofSeconds(1));
  }

  @AfterAll
  static void stop() {
    if (own != null) {
      own.close();
    }
  }

  @AfterEach
  void nodeIsAliveAndHasKeptNothing() {
    assertThat(log.lines()).noneMatch(line -> line.contains("OutOfMemoryError"));
    await()
        .atMost(Duration.ofSeconds(15))
        .untilAsserted(
            () ->
                assertThat(heapAfterCollection() - idleHeap)
                    .as("growth of the idle heap")
                    .isLessThan(IDLE_GROWTH));
  }

  @ParameterizedTest
  @EnumSource
  void restStoresComparesAndReturnsTheLargestPayload(JsonShape shape) {
    RestQueue queue = RestQueue.in(domain, LARGE);
    String payload = shape.of(LARGEST, 1);
    byte[] changed = message("m", shape.of(LARGEST, 2));
    send(queue, message("m", payload)).expect(201);

    Duration conflict = timeOf(() -> send(queue, changed).expect(409));

    // Each of more than a million names is looked up, to refuse a repeated one.
    assertThat(conflict).isLessThan(second.multipliedBy(shape == JsonShape.MANY_NAMES ? 4 : 2));
    assertThat(queue.receive().expect(200).text().contains(payload)).isTrue();
  }

  @ParameterizedTest
  @EnumSource
  void restRefusesAPayloadThatNoTargetCanTake(JsonShape shape) {
    RestQueue queue = RestQueue.in(domain, Map.of());
    String item = "{\"queue\":\"" + queue.name() + "\",\"messageId\":\"%s\",\"payload\":%s}";
    String items = item.formatted("large", shape.of(TOO_LARGE, 1)) + "," + item.formatted("m", 1);

    Reply reply = post("messages", "{\"items\":[" + items + "]}");

    // A string beyond the limit of the parser fails the whole request.
    assertThat(reply.text()).contains("VALIDATION_FAILED");
    assertThat(queue.drain()).isEqualTo(shape == JsonShape.LONG_STRING ? List.of() : List.of("m"));
  }

  @ParameterizedTest
  @EnumSource
  void mcpTakesItsLargestCallsFromSeveralClients(JsonShape shape) {
    RestQueue queue = RestQueue.in(domain, LARGE);
    String arguments =
        "{\"domain\":\"%s\",\"idempotencyKey\":\"k\",\"messages\":[{\"queue\":\"%s\",\"messageId\":\"m\",\"payload\":%s}]}"
            .formatted(domain.domain(), queue.name(), shape.of(8 * MIB, 1));

    together(5, i -> new RawMcp(domain.admin()).send("commit", arguments));

    assertThat(queue.counter("storedMessages")).isEqualTo(1);
  }

  @ParameterizedTest
  @EnumSource
  void amqpStoresTheLargestJson(JsonShape shape) throws JMSException {
    RestQueue queue = RestQueue.in(domain, LARGE);
    String payload = shape.of(LARGEST, 1);
    try (JMSContext jms = amqp()) {
      TextMessage message = jms.createTextMessage(payload);
      ((AmqpJmsMessageFacade) ((JmsMessage) message).getFacade())
          .setContentType(Symbol.valueOf("application/json"));

      jms.createProducer().send(jms.createQueue(queue.path()), message);
    }

    assertThat(queue.receive().expect(200).text().contains(payload)).isTrue();
  }

  @Test
  void amqpRefusesMessagesThatWouldFillTheHeapWhenTheyAreDecoded() throws JMSException {
    RestQueue queue = RestQueue.in(domain, LARGE);
    try (JMSContext jms = amqp()) {
      Queue target = jms.createQueue(queue.path());
      StreamMessage tooMany = strings(jms, 5_000_000);
      String controls = "€" + "\0".repeat(LARGEST - 1_000);

      assertThatThrownBy(() -> jms.createProducer().send(target, tooMany))
          .hasMessageContaining("at most 500,000 values");
      assertThatThrownBy(() -> jms.createProducer().send(target, controls))
          .isInstanceOf(JMSRuntimeException.class)
          .hasMessageContaining("if it is written as JSON");
      jms.createProducer().send(target, strings(jms, 499_000));
    }

    assertThat(queue.take().payload().size()).isEqualTo(499_000);
  }

  @ParameterizedTest
  @EnumSource
  void applicationsSendTheLargestPayloadAndNoLargerOne(JsonShape shape) {
    RestQueue queue = RestQueue.named(domain.admin(), "main", TestDomain.unique("shape"));
    queue.put(LARGE).expect(201);
    String caller = domain.admin().get("/whoami").text("principalId");
    String query = "?queue=%s&shape=%s&caller=%s".formatted(queue.name(), shape, caller);
    RestClient application = RestClient.at(own.rootUri(0).resolve("/ShapeServlet"));

    application.post("/bean" + query + "&digit=1&bytes=" + LARGEST, null).expect(200);
    application.post("/bean" + query + "&digit=2&bytes=" + LARGEST, null).expect(409);
    application.post("/bean" + query + "&digit=1&bytes=" + TOO_LARGE, null).expect(400);
    // JMS sends a text, in which nothing is parsed. Only its escapes make a difference.
    if (shape == JsonShape.ESCAPES) {
      application.post("/jms" + query + "&digit=1&bytes=" + LARGEST, null).expect(200);
      application.post("/jms" + query + "&digit=1&bytes=" + 2 * LARGEST, null).expect(400);
    }

    assertThat(queue.counter("storedMessages")).isEqualTo(shape == JsonShape.ESCAPES ? 2 : 1);
  }

  @Test
  void largeBatchesAndPullsLeaveRoomForLargeSends() {
    RestMailbox mailbox = domain.mailbox();
    String body = Base64.getEncoder().encodeToString(new byte[256 << 10]);
    post("envelopes", batch(100, "mailbox", mailbox.name(), "body", body)).expect(200);
    RestQueue queue = RestQueue.in(domain, Map.of());
    post("messages", batch(100, "queue", queue.name(), "payload", DEFAULT_SIZE));
    RestTopic topic = RestTopic.in(domain, Map.of());
    publish(topic, 100);
    together(4, i -> mailbox.pull("limit=100"));
    together(4, i -> topic.read("after=0&limit=100"));
    queue.receive(Map.of("maxMessages", 100, "maxBytes", 16 * MIB)).expect(200);
    assertThat(List.of(mailbox.count(), queue.counter("storedMessages"))).containsOnly(100L);
    nodeIsAliveAndHasKeptNothing();
    RestQueue large = RestQueue.in(domain, LARGE);
    String payload = JsonShape.LONG_STRING.of(LARGEST, 1);

    together(8, i -> send(large, message("m" + i, payload)));

    assertThat(large.counter("storedMessages")).isPositive();
  }

  @Test
  void expensiveSelectorDelaysNoOtherTenant() {
    RestTopic topic = RestTopic.in(domain, Map.of());
    RestGroup group = RestGroup.of(topic, Map.of("filter", Map.of("selector", EXPENSIVE)));
    Map<String, ?> excluded = Map.of("headers", Map.of("h", "a".repeat(1_024)));
    for (int batch = 0; batch < 20; batch++) {
      topic.publishBatch(
          Stream.generate(() -> topic.item(TestDomain.unique("e"), excluded)).limit(100).toList());
    }
    // Only AMQP has properties of any length.
    try (JMSContext jms = amqp()) {
      jms.createProducer()
          .setProperty("h", "a".repeat(4 * DEFAULT_SIZE.length() / 5))
          .send(jms.createTopic(topic.path()), "");
    }
    topic.publish("wanted", Map.of("headers", Map.of("h", "wanted"))).expect(201);
    RestGroup other = RestGroup.of(RestTopic.in(domain, Map.of()), Map.of());
    other.receive(Map.of()).expect(200);

    CompletableFuture<Void> search =
        CompletableFuture.runAsync(
            () ->
                await()
                    .atMost(Duration.ofMinutes(1))
                    .until(() -> group.consume(100).equals(List.of("wanted"))));

    assertThat(longestWaitUntil(search, () -> other.receive(Map.of()))).isLessThan(second);
  }

  @Test
  void expensiveSelectorInAStrictGroupDelaysNoOtherTenant() {
    RestTopic topic = RestTopic.in(domain, Map.of());
    RestGroup group =
        RestGroup.of(
            topic, Map.of("ordering", "STRICT_PER_KEY", "filter", Map.of("selector", EXPENSIVE)));
    publishExpensive(topic);
    RestGroup.Delivery first = group.take(Map.of("leaseSeconds", 300));
    await()
        .atMost(Duration.ofMinutes(1))
        .until(
            () ->
                group.lease(1).isEmpty()
                    && group.event(EXCLUDED + 2).text("state").equals("WAITING"));
    RestGroup other = RestGroup.of(RestTopic.in(domain, Map.of()), Map.of());
    other.receive(Map.of()).expect(200);

    CompletableFuture<String> ack = CompletableFuture.supplyAsync(() -> group.result("ack", first));

    assertThat(longestWaitUntil(ack, () -> other.receive(Map.of()))).isLessThan(second);
    assertThat(ack).isCompletedWithValue("ACKED");
    assertThat(group.consume(100)).containsExactly("last");
    assertThat(log.lines()).noneMatch(line -> line.contains("ERROR"));
  }

  @Test
  void replayWithAnExpensiveSelectorEndsInTime() {
    RestTopic topic = RestTopic.in(domain, Map.of());
    RestGroup group = RestGroup.of(topic, Map.of("filter", Map.of("selector", EXPENSIVE)));
    publishExpensive(topic);
    group.seek("END").expect(200);
    group.resume().expect(200);

    List<Long> all = LongStream.rangeClosed(1, EXCLUDED + 2).boxed().toList();
    assertThat(group.replay(Map.of("positions", all)).code()).isEqualTo("RESOURCE_EXHAUSTED");
    assertThat(group.lease(100)).isEmpty();

    Reply part = group.replay(Map.of("key", "k")).expect(200);
    assertThat(part.text("hasMore")).isEqualTo("true");
    while (part.json().has("through")) {
      part = group.replay(Map.of("key", "k", "after", part.json().get("through"))).expect(200);
    }
    assertThat(group.consume(100)).containsExactly("first", "last");
  }

  @Test
  void expensiveSelectorThatMatchesDelaysNoOtherQueue() {
    RestQueue queue = RestQueue.in(domain, Map.of("payloadLimitBytes", MIB));
    try (JMSContext jms = amqp()) {
      jms.createProducer()
          .setProperty("h", "a".repeat(900_000))
          .send(jms.createQueue(queue.path()), "");
    }
    RestQueue other = RestQueue.in(domain, Map.of());
    other.receive().expect(200);
    String selector = "h LIKE '%b' OR ".repeat(1_000) + "h IS NOT NULL";

    CompletableFuture<RestQueue.Given> match =
        CompletableFuture.supplyAsync(() -> queue.take(Map.of("selector", selector)));

    assertThat(longestWaitUntil(match, other::receive)).isLessThan(second);
  }

  @Test
  void subscriberAndBrowserWithAnExpensiveSelectorMissNothing() throws JMSException {
    RestTopic topic = RestTopic.in(domain, Map.of());
    RestQueue queue = RestQueue.in(domain, Map.of());
    try (JMSContext jms = amqp()) {
      JMSConsumer subscriber = jms.createConsumer(jms.createTopic(topic.path()), EXPENSIVE);
      jms.stop();
      for (int i = 0; i < 24; i++) {
        JMSProducer producer =
            jms.createProducer().setProperty("h", i % 8 == 7 ? "wanted" : LONG_PROPERTY);
        producer.send(jms.createTopic(topic.path()), "m" + i);
        producer.send(jms.createQueue(queue.path()), "m" + i);
      }
      jms.start();

      Enumeration<?> browser =
          jms.createBrowser(jms.createQueue(queue.path()), EXPENSIVE).getEnumeration();
      for (String wanted : List.of("m7", "m15", "m23")) {
        assertThat(subscriber.receiveBody(String.class, 30_000)).isEqualTo(wanted);
        assertThat(((TextMessage) browser.nextElement()).getText()).isEqualTo(wanted);
      }
      assertThat(browser.hasMoreElements()).isFalse();
    }
  }

  @Test
  void largeReceivesDelayNoOtherTenant() {
    List<RestQueue> queues =
        Stream.generate(() -> RestQueue.in(domain, Map.of())).limit(12).toList();
    for (RestQueue queue : queues) {
      post("messages", batch(64, "queue", queue.name(), "payload", DEFAULT_SIZE));
    }
    RestTopic topic = RestTopic.in(domain, Map.of());
    List<RestGroup> groups =
        Stream.generate(() -> RestGroup.of(topic, Map.of())).limit(12).toList();
    publish(topic, 64);
    RestQueue otherQueue = RestQueue.in(domain, Map.of());
    RestGroup otherGroup = RestGroup.of(RestTopic.in(domain, Map.of()), Map.of());
    otherQueue.receive().expect(200);
    otherGroup.receive(Map.of()).expect(200);

    Duration ofQueue =
        longestWaitUntil(
            fullPages(i -> queues.get(i).receive(Map.of("maxMessages", 100, "maxBytes", 16 * MIB))),
            otherQueue::receive);
    Duration ofGroup =
        longestWaitUntil(
            fullPages(i -> groups.get(i).receive(Map.of("maxEvents", 100, "maxBytes", 16 * MIB))),
            () -> otherGroup.receive(Map.of()));

    assertThat(List.of(ofQueue, ofGroup)).allMatch(wait -> wait.compareTo(second) < 0);
  }

  /** A refused client sends again at once, so that bodies arrive while others are converted. */
  @ParameterizedTest
  @CsvSource({"events, 31, 16", "envelopes, 60, 8"})
  void manyBatchesAtOnceEndNoNode(String route, int items, int clients) {
    Map<String, ?> event = Map.of("payload", "€" + DEFAULT_SIZE.substring(3));
    String body = Base64.getEncoder().encodeToString(new byte[256 << 10]);
    AtomicInteger accepted = new AtomicInteger();

    together(
        clients,
        i -> {
          RestTopic topic = RestTopic.in(domain, Map.of());
          String mailbox = domain.mailbox().name();
          Supplier<Reply> send =
              () ->
                  route.equals("events")
                      ? topic.publishBatch(
                          IntStream.range(0, items)
                              .mapToObj(n -> topic.item("e" + n, event))
                              .toList())
                      : post(route, batch(items, "mailbox", mailbox, "body", body));
          Reply reply = send.get();
          for (int again = 0; again < 3 && reply.status() != 200; again++) {
            reply = send.get();
          }
          accepted.addAndGet(reply.status() == 200 ? 1 : 0);
          return reply;
        });

    assertThat(accepted).hasPositiveValue();
  }

  @Test
  void packedBatchBeyondBothReservationsIsStored() throws IOException {
    RestMailbox mailbox = domain.mailbox();
    String body = Base64.getEncoder().encodeToString(new byte[256 << 10]);
    ByteArrayOutputStream packed = new ByteArrayOutputStream();
    new ObjectMapper()
        .writeValue(
            new GZIPOutputStream(packed), batch(40, "mailbox", mailbox.name(), "body", body));

    domain
        .admin()
        .with("Content-Encoding", "gzip")
        .post("/domains/" + domain.domain() + "/envelopes", packed.toByteArray())
        .expect(200);

    assertThat(mailbox.count()).isEqualTo(40);
  }

  /** While the node has no memory for responses, a receive gets an empty page. */
  private static CompletableFuture<?> fullPages(IntFunction<Reply> receive) {
    return CompletableFuture.runAsync(
        () ->
            Together.call(
                12,
                i ->
                    await()
                        .atMost(Duration.ofMinutes(1))
                        .until(
                            () -> receive.apply(i).expect(200).bytes().length,
                            bytes -> bytes > 64 * DEFAULT_SIZE.length())));
  }

  private static Duration longestWaitUntil(CompletableFuture<?> load, Supplier<Reply> request) {
    Duration longest = Duration.ZERO;
    while (!load.isDone()) {
      longest = Collections.max(List.of(longest, timeOf(() -> request.get().expect(200))));
    }
    load.join();
    return longest;
  }

  private static Duration timeOf(Runnable request) {
    long begun = System.nanoTime();
    request.run();
    return Duration.ofNanos(System.nanoTime() - begun);
  }

  /** Sends requests at once. The node may refuse some as overloaded. */
  private static void together(int clients, IntFunction<Reply> request) {
    assertThat(Together.call(clients, request))
        .allMatch(reply -> reply.status() < 300 || reply.code().equals("OVERLOADED"));
  }

  private static Map<String, ?> batch(
      int items, String kind, String target, String field, String content) {
    return Map.of(
        "items",
        IntStream.range(0, items)
            .mapToObj(i -> Map.of("messageId", "i" + i, kind, target, field, content))
            .toList());
  }

  private static void publish(RestTopic topic, int events) {
    Map<String, ?> fields = Map.of("payload", DEFAULT_SIZE);
    Reply reply =
        topic.publishBatch(
            IntStream.range(0, events).mapToObj(i -> topic.item("e" + i, fields)).toList());
    assertThat(RestTopic.statuses(reply)).containsOnly(201);
  }

  /** Publishes two wanted events of one key, and excluded ones between them. */
  private static void publishExpensive(RestTopic topic) {
    Map<String, ?> wanted = Map.of("key", "k", "headers", Map.of("h", "wanted"));
    topic.publish("first", wanted).expect(201);
    try (JMSContext jms = amqp()) {
      JMSProducer producer =
          jms.createProducer().setProperty("JMSXGroupID", "k").setProperty("h", LONG_PROPERTY);
      for (int i = 0; i < EXCLUDED; i++) {
        producer.send(jms.createTopic(topic.path()), "");
      }
    }
    topic.publish("last", wanted).expect(201);
  }

  private static byte[] message(String id, String payload) {
    return ("{\"messageId\":\"" + id + "\",\"payload\":" + payload + "}").getBytes(UTF_8);
  }

  private static StreamMessage strings(JMSContext jms, int count) throws JMSException {
    StreamMessage message = jms.createStreamMessage();
    for (int i = 0; i < count; i++) {
      message.writeString("a");
    }
    return message;
  }

  private Reply send(RestQueue queue, byte[] message) {
    return domain.admin().post(queue.path() + "/messages", message);
  }

  private Reply post(String route, Object body) {
    return domain.admin().post("/domains/" + domain.domain() + "/" + route, body);
  }

  private static JMSContext amqp() {
    String uri = "amqpws://127.0.0.1:%d/restante/amqp".formatted(own.node(0).httpPort());
    return new JmsConnectionFactory("test", own.adminToken(), uri).createContext();
  }

  private static long heapAfterCollection() {
    String[] memory = {"core-service", "platform-mbean", "type", "memory"};
    try (Management management = own.management(0)) {
      management.execute(operation("gc", memory));
      ModelNode read = operation("read-attribute", memory);
      read.get("name").set("heap-memory-usage");
      return management.execute(read).get("used").asLong();
    }
  }
}
