package io.restante.test.mailbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.restante.test.fixture.TestDomain;
import io.restante.test.fixture.TestPrincipal;
import io.restante.test.harness.FaultServer;
import io.restante.test.harness.GeneralLog;
import io.restante.test.harness.LiveSettings;
import io.restante.test.harness.OnFaultServer;
import io.restante.test.harness.OwnServer;
import io.restante.test.harness.RawHttp;
import io.restante.test.harness.Reply;
import io.restante.test.harness.ServerLog;
import io.restante.test.request.Refusals;
import io.restante.test.topic.RestTopic;
import io.restante.test.webhook.EventStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The statements of receivers that pull together, wait, or connect at once. */
@OnFaultServer
class ManyReceiversIT {
  private static final String RANGES = "m.first_sequence, 1), m.next_sequence";
  private static final String ENVELOPES = "e.sequence = k.sequence AND (e.expires_at";
  private static final String END_OF_TOPIC = "inconsistent_since FROM topic_counter c JOIN topic t";
  private static final Duration LIMIT = Duration.ofMinutes(1);

  private final List<AutoCloseable> opened = new ArrayList<>();
  private OwnServer server;
  private LiveSettings settings;
  private TestDomain domain;
  private TestPrincipal receiver;
  private RestMailbox mailbox;

  @BeforeEach
  void createReceiver() {
    server = FaultServer.running();
    settings = server.settings(0);
    settings
        .set("restante.stream.heartbeat", "PT1S")
        .set("restante.stream.maximum-per-principal", "100")
        .apply();
    domain = TestDomain.newDomain(server.admin(0));
    receiver =
        domain.principal(
            domain.grant("mailbox:receive", "mailboxes/*"), domain.grant("topic:read", "topics/*"));
    mailbox = domain.mailbox();
    mailbox.as(receiver).pull("").expect(200);
  }

  @AfterEach
  void close() throws Exception {
    GeneralLog.stop(server);
    domain.replaceGrants(receiver);
    for (AutoCloseable each : opened) {
      each.close();
    }
    settings.close();
  }

  @Test
  void pullsShareTheirStatementsAndKeepTheirOwnResults() throws Exception {
    List<RestMailbox> small = Stream.generate(domain::mailbox).limit(40).toList();
    small.forEach(each -> each.submit("to-" + each.name()).expect(201));
    RestMailbox large = domain.mailbox(Map.of("maxEnvelopeBytes", 1 << 20));
    large.submit("small").expect(201);
    large.submit("large", new byte[100_000]).expect(201);
    mailbox.submitAll(IntStream.rangeClosed(1, 20).mapToObj(i -> "m" + i).toList());
    RestMailbox damaged = domain.mailbox();
    damaged.submit(damaged.name()).expect(201);
    reverseBody(damaged.name());
    GeneralLog.startInTable(server);

    Connection lock = lock("envelope");
    List<RawHttp> pulls = small.stream().map(each -> get(each, "/envelopes")).toList();
    RawHttp ofDamaged = get(damaged, "/envelopes");
    RawHttp ofLarge = get(large, "/envelopes");
    RawHttp ofLongRange = get(mailbox, "/envelopes");
    RawHttp ofEnd = get(mailbox, "/envelopes?after=17&limit=1");
    // When this request is answered, the earlier ones have had a thread.
    receiver.client().get("/whoami").expect(200);
    lock.close();

    for (int i = 0; i < small.size(); i++) {
      assertThat(pulls.get(i).readAll())
          .containsOnlyOnce("messageId")
          .contains("to-" + small.get(i).name());
    }
    assertThat(ofDamaged.readAll()).contains("STORAGE_DAMAGED");
    reverseBody(damaged.name());
    assertThat(ofLarge.readAll()).contains("\"small\"", "\"large\"").hasSizeGreaterThan(100_000);
    assertThat(ofLongRange.readAll()).contains("\"m1\"", "\"m20\"");
    assertThat(ofEnd.readAll())
        .containsOnlyOnce("messageId")
        .contains("\"m18\"", "\"hasMore\":true");
    // Usually two batches. Each of the eight request threads may be late for the second one.
    assertThat(statements(RANGES)).isBetween(2L, 10L);
    assertThat(statements(ENVELOPES)).isBetween(2L, 10L);
  }

  @ParameterizedTest
  @CsvSource({
    "access_token, t.token_hash = UNHEX",
    "access_grant, LEFT JOIN access_grant g",
    "mailbox, m.name = k.name"
  })
  void firstRequestsOfDevicesShareTheirReads(String table, String statement) throws Exception {
    Map<RestMailbox, TestPrincipal> devices = new LinkedHashMap<>();
    for (int i = 0; i < 7; i++) {
      RestMailbox own = domain.mailbox();
      devices.put(own, domain.principal(domain.grant("mailbox:receive", own.resource())));
    }
    GeneralLog.startInTable(server);

    List<RawHttp> pulls = new ArrayList<>();
    try (Connection _ = lock(table)) {
      devices.forEach((own, device) -> pulls.add(get(own, "/envelopes", device.token())));
      // This request reads no table. It takes the last of the eight threads, behind the others.
      receiver.client().get("/no-such-route").expect(404);
    }

    assertThat(pulls).allSatisfy(pull -> assertThat(pull.readAll()).contains(" 200 "));
    // Usually two batches. A batch that waits for the lock lets the next one begin.
    assertThat(statements(statement)).isBetween(1L, 5L);
  }

  @Test
  void pullReadsAloneIfTheSharedQueryFails() throws Exception {
    mailbox.submit("m1").expect(201);
    FaultServer.rules()
        .add(
            """
        RULE unreadable row %d
        CLASS io.restante.mailbox.store.PendingEnvelopeStore
        METHOD pendingAt
        AT ENTRY
        IF TRUE
        DO throw new java.lang.IllegalStateException()
        ENDRULE
        """
                .formatted(FaultServer.rules().nextNumber()));
    GeneralLog.startInTable(server);

    assertThat(mailbox.pendingIds()).containsExactly("m1");
    assertThat(statements(ENVELOPES)).isZero();
  }

  @Test
  void longPullWithoutMailReadsOnce() throws Exception {
    GeneralLog.startInTable(server);

    assertThat(RestMailbox.ids(mailbox.as(receiver).pull("waitSeconds=1"))).isEmpty();
    assertThat(statements(RANGES)).isOne();
  }

  @Test
  void releaseFromQuarantineNotifiesALongPull() throws Exception {
    mailbox.submit(mailbox.name()).expect(201);
    reverseBody(mailbox.name());
    mailbox.quarantine(1).expect(200);
    reverseBody(mailbox.name());
    GeneralLog.startInTable(server);
    RawHttp waiting = get(mailbox, "/envelopes?waitSeconds=25");
    await().atMost(LIMIT).until(() -> statements(RANGES) == 1);

    mailbox.release(1).expect(204);

    assertThat(waiting.readAll()).contains(mailbox.name());
  }

  @Test
  void heartbeatsReadNeitherMailboxNorTopic() throws Exception {
    RestTopic topic = RestTopic.in(domain, Map.of());
    GeneralLog.startInTable(server);
    EventStream mail = stream(mailbox.path() + "/events");
    EventStream content = stream(mailbox.path() + "/events?content=true");
    EventStream events = stream(topic.path() + "/stream");
    awaitHeartbeats(mail, events);
    List<Long> atStart = statementsOfStreams();

    awaitHeartbeats(mail, events);

    assertThat(statementsOfStreams()).isEqualTo(atStart).doesNotContain(0L);
    mailbox.submit("m1").expect(201);
    topic.publish("e1").expect(201);
    mail.awaitMails(1);
    events.awaitId(1);
    content.awaitEnvelopes(List.of("m1"));
    assertThat(statements(ENVELOPES)).isOne();
  }

  @Test
  void receiversThatWaitTooLongAreRefusedAndServedLater() throws Exception {
    Connection lock = lock("mailbox");
    List<CompletableFuture<Reply>> pulls =
        Stream.generate(
                () -> receiver.client().sendAsync("GET", mailbox.path() + "/envelopes", null))
            .limit(2)
            .toList();
    await()
        .during(Duration.ofSeconds(1))
        .until(() -> pulls.stream().noneMatch(CompletableFuture::isDone));
    List<RawHttp> streams = Stream.generate(() -> get(mailbox, "/events")).limit(60).toList();

    // The pull on a request thread waits for the table. The other one has a time limit.
    Reply late = pulls.get(0).applyToEither(pulls.get(1), reply -> reply).get(1, TimeUnit.MINUTES);
    lock.close();

    Refusals.require(late, 503, "UNAVAILABLE");
    List<RawHttp> refused = streams.stream().filter(stream -> stream.readStatus() != 200).toList();
    assertThat(refused).hasSizeBetween(1, 50);
    for (RawHttp stream : refused) {
      assertThat(stream.readAll()).contains("Retry-After: ", "OVERLOADED");
      assertThat(get(mailbox, "/events").readStatus()).isEqualTo(200);
    }
    mailbox.pull("").expect(200);
  }

  /** A node with thousands of receivers stops faster than it can end all their requests. */
  @Test
  void requestsThatEndAfterThePoolOfBuffersIsClosedLogNoError() {
    HttpRequest.Builder events =
        HttpRequest.newBuilder(URI.create(server.baseUri(0) + mailbox.path() + "/events"));
    EventStream http2 =
        closeLater(EventStream.open(HttpClient.newHttpClient(), events, receiver.token()));
    EventStream http1 = stream(mailbox.path() + "/events");
    RawHttp reset = get(mailbox, "/events");
    assertThat(reset.readStatus()).isEqualTo(200);
    ServerLog log = ServerLog.fromNow(server);
    FaultServer.rules()
        .add(
            """
            RULE closed pool %d
            CLASS io.undertow.server.DefaultByteBufferPool
            METHOD allocate
            AT ENTRY
            IF callerEquals("AsyncContextImpl.onAsyncCompleteAndRespond", true, 50)
            DO throw new java.lang.IllegalStateException("UT000131: Buffer pool is closed")
            ENDRULE
            """
                .formatted(FaultServer.rules().nextNumber()));

    reset.cut();
    stream(mailbox.path() + "/events?replace=true");
    get(mailbox, "/envelopes?waitSeconds=2").readAll();
    http1.awaitEnd();
    // Without a buffer, HTTP/2 may not send its last frame. A real stop closes the connection.
    await().atMost(LIMIT).until(() -> http2.values("event").contains("end"));

    FaultServer.rules().removeAll();
    assertThat(log.lines()).noneMatch(line -> line.contains("UT000131"));
  }

  @Test
  void stopAfterThousandsOfStreamsWereResetLogsNoError() {
    settings
        .set("restante.stream.heartbeat", "PT15S")
        .set("restante.stream.maximum", "6000")
        .set("restante.stream.maximum-per-principal", "6000")
        .apply();
    List<RawHttp> streams = new ArrayList<>();
    while (streams.size() < 5_000) {
      List<RawHttp> more = Stream.generate(() -> get(mailbox, "/events")).limit(100).toList();
      more.forEach(stream -> assertThat(stream.readStatus()).isEqualTo(200));
      streams.addAll(more);
    }
    ServerLog log = ServerLog.fromNow(server);

    streams.forEach(RawHttp::cut);
    server.node(0).stop();

    List<String> lines = log.lines();
    server.startMissing();
    assertThat(lines).noneMatch(line -> line.contains("UT000131") || line.contains(" ERROR "));
  }

  /**
   * Without a drain, a busy server stops its connections before the node has noticed the
   * suspension, and before it destroys the beans. A heartbeat at that moment logs an error.
   */
  @Test
  void stopWithoutADrainEndsStreamsBeforeTheirConnections() {
    EventStream stream = stream(mailbox.path() + "/events?content=true");
    skip("io.restante.engine.notification.ArrivalNotifier", "endWaits");
    skip("io.restante.web.stream.EventStreams", "stop");

    server.node(0).stop();

    server.startMissing();
    assertThat(stream.values("data")).anyMatch(data -> data.contains("STOPPING"));
  }

  private static void skip(String type, String method) {
    FaultServer.rules()
        .add(
            """
            RULE skipped method %d
            CLASS %s
            METHOD %s
            AT ENTRY
            IF TRUE
            DO return
            ENDRULE
            """
                .formatted(FaultServer.rules().nextNumber(), type, method));
  }

  /** Damages a body, or repairs it again. */
  private void reverseBody(String messageId) {
    server.executeBesideTheNodes(
        "UPDATE envelope SET body = REVERSE(body) WHERE message_id = '%s'".formatted(messageId));
    server.executeBesideTheNodes(
        "UPDATE quarantined_envelope SET body = REVERSE(body) WHERE message_id = '%s'"
            .formatted(messageId));
  }

  private List<Long> statementsOfStreams() throws SQLException {
    return List.of(statements(RANGES), statements(END_OF_TOPIC));
  }

  private static void awaitHeartbeats(EventStream first, EventStream second) {
    long wanted = Math.max(first.signsOfLife(), second.signsOfLife()) + 4;
    await()
        .atMost(LIMIT)
        .until(() -> Math.min(first.signsOfLife(), second.signsOfLife()) >= wanted);
  }

  private EventStream stream(String path) {
    return closeLater(
        EventStream.open(
            HttpRequest.newBuilder(URI.create(server.baseUri(0) + path)), receiver.token()));
  }

  /** Sends a request, and does not wait. With HTTP/1.0, the response has no chunks. */
  private RawHttp get(RestMailbox target, String rest) {
    return get(target, rest, receiver.token());
  }

  private RawHttp get(RestMailbox target, String rest, String token) {
    return closeLater(RawHttp.connect(server.baseUri(0)))
        .send(
            "GET /restante/v1%s%s HTTP/1.0\r\nHost: localhost\r\nAuthorization: Bearer %s\r\n\r\n"
                .formatted(target.path(), rest, token));
  }

  private Connection lock(String table) throws SQLException {
    Connection holder = closeLater(server.openDatabase());
    try (Statement statement = holder.createStatement()) {
      statement.execute("LOCK TABLES " + table + " WRITE");
    }
    return holder;
  }

  private <T extends AutoCloseable> T closeLater(T resource) {
    opened.add(resource);
    return resource;
  }

  private long statements(String part) throws SQLException {
    return GeneralLog.inTable(server).stream().filter(entry -> entry.sql().contains(part)).count();
  }
}
