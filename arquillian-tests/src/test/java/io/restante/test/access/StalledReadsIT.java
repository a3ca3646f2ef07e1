package io.restante.test.access;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.restante.test.fixture.TestDomain;
import io.restante.test.fixture.TestPrincipal;
import io.restante.test.group.RestGroup;
import io.restante.test.harness.LiveSettings;
import io.restante.test.harness.Reply;
import io.restante.test.harness.RestClient;
import io.restante.test.harness.TestServer;
import io.restante.test.mailbox.RestMailbox;
import io.restante.test.mcp.RawMcp;
import io.restante.test.queue.RestQueue;
import io.restante.test.record.RestCollection;
import io.restante.test.request.Rows;
import io.restante.test.topic.RestTopic;
import io.restante.test.webhook.EventStream;
import java.net.URI;
import java.net.http.HttpRequest;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Reads that wait for a locked table while the access of their caller ends. */
@Tag("slow")
class StalledReadsIT {
  private static final String SECRET = "top-secret";
  private static final Map<String, ?> CONTENT = Map.of("payload", Map.of("card", SECRET));
  private static final Map<String, ?> PROTECTED =
      Map.of("protected", Map.of("fields", List.of("/card")));
  private static final String[] READING = {
    "mailbox:receive", "queue:consume", "queue:read", "topic:read", "group:consume", "record:read"
  };

  /** The statements of requests for each table. Those of timers also wait, but do not match. */
  private static final Map<String, String> READS =
      Map.of(
          "envelope", "e.sequence",
          "record", "r.value\\b",
          "topic_body", "b.body\\b",
          "queue_body", "b.body\\b",
          "queue_message", "m.message_id|^UPDATE");

  private final TestDomain domain = TestDomain.newDomain();
  private final TestPrincipal reader = domain.principalWith(READING);
  private final RestClient client = reader.client();

  enum Revocation {
    TOKEN(401, "UNAUTHENTICATED"),
    GRANTS(404, "NOT_FOUND");

    final int status;
    final String code;

    Revocation(int status, String code) {
      this.status = status;
      this.code = code;
    }

    /** Returns the code of a route that does not know which grant it has used. */
    String codeOfPlainRead() {
      return this == TOKEN ? code : "UNAVAILABLE";
    }
  }

  @ParameterizedTest
  @EnumSource(Revocation.class)
  void pullIsRefused(Revocation way) throws SQLException {
    String path = mailbox().path() + "/envelopes";

    stall("envelope", way, () -> client.get(path)).expect(way.status);
  }

  @ParameterizedTest
  @EnumSource(Revocation.class)
  void longPollIsRefused(Revocation way) throws SQLException {
    String path = mailbox().path() + "/envelopes?waitSeconds=20";

    stall("envelope", way, () -> client.get(path)).expect(way.status);
  }

  @ParameterizedTest
  @EnumSource(Revocation.class)
  void drainIsRefusedAndLeavesTheEnvelopes(Revocation way) throws SQLException {
    RestMailbox mailbox = mailbox();

    stall("envelope", way, () -> mailbox.as(client).drain(10)).expect(way.status);

    assertThat(mailbox.pendingIds()).containsExactly(SECRET);
  }

  @ParameterizedTest
  @EnumSource(Revocation.class)
  void streamEndsWithoutItsPage(Revocation way) throws SQLException {
    URI uri = URI.create(TestServer.baseUri() + mailbox().path() + "/events?content=true");
    Supplier<EventStream> open =
        () -> EventStream.open(HttpRequest.newBuilder(uri), reader.token());

    try (EventStream stream = stall("envelope", () -> revoke(way), open)) {
      assertThat(stream.awaitReason()).isEqualTo(way == Revocation.TOKEN ? way.code : "REFUSED");
      assertThat(stream.lines()).noneMatch(line -> line.contains(SECRET));
    }
  }

  @ParameterizedTest
  @EnumSource(Revocation.class)
  void readOfATopicIsRefused(Revocation way) throws SQLException {
    RestTopic topic = RestTopic.in(domain, Map.of());
    topic.publish("e1", CONTENT).expect(201);

    stall("topic_body", way, () -> client.get(topic.path() + "/events")).expect(way.status);
  }

  @ParameterizedTest
  @EnumSource(Revocation.class)
  void receiveIsRefusedAndCostsNoAttempt(Revocation way) throws SQLException {
    RestQueue queue = queue(Map.of());

    stall("queue_message", way, () -> queue.as(client).receive()).expect(way.status);

    assertThat(queue.receive().expect(200).json().at("/deliveries/0/attempt").asInt()).isOne();
  }

  @ParameterizedTest
  @EnumSource(Revocation.class)
  void receiveOfAGroupIsRefusedAndCostsNoAttempt(Revocation way) throws SQLException {
    RestGroup group = group(Map.of());

    stall("topic_body", way, () -> group.as(client).receive(Map.of())).expect(way.status);

    assertThat(group.receive(Map.of()).expect(200).json().at("/deliveries/0/attempt").asInt())
        .isOne();
  }

  @ParameterizedTest
  @EnumSource(Revocation.class)
  void laneThatHasWaitedForALaterOneIsRefused(Revocation way) throws SQLException {
    RestQueue first = queue(Map.of());
    RestQueue second = queue(Map.of());
    Map<String, ?> request =
        Map.of(
            "requestId",
            "all",
            "lanes",
            List.of(
                Map.of("queue", first.name(), "requestId", "first"),
                Map.of("queue", second.name(), "requestId", "second")));
    String path = "/domains/" + domain.domain() + "/receive";
    long secondId = Rows.count("SELECT id FROM queue WHERE name = ?", second.name());

    Reply reply;
    try (Connection connection = TestServer.openDatabase();
        Statement statement = connection.createStatement()) {
      connection.setAutoCommit(false);
      statement.execute(
          "SELECT 1 FROM queue_counter WHERE queue_id = %d FOR UPDATE".formatted(secondId));
      CompletableFuture<Reply> lanes = client.sendAsync("POST", path, request);
      await().until(() -> first.state("m1").equals("LEASED"));
      revoke(way);
      connection.rollback();
      reply = lanes.join();
    }

    assertThat(reply.text()).doesNotContain(SECRET).contains(way.codeOfPlainRead());
  }

  @ParameterizedTest
  @EnumSource(Revocation.class)
  void readOfAPayloadIsRefused(Revocation way) throws SQLException {
    RestQueue queue = queue(Map.of());

    Reply reply = stall("queue_body", way, () -> queue.as(client).payload("m1"));

    assertThat(reply.code()).isEqualTo(way.codeOfPlainRead());
  }

  @ParameterizedTest
  @EnumSource(Revocation.class)
  void readOfARecordIsRefused(Revocation way) throws SQLException {
    RestCollection collection = collection();

    Reply reply = stall("record", way, () -> collection.as(client).read("k"));

    assertThat(reply.code()).isEqualTo(way.codeOfPlainRead());
  }

  @ParameterizedTest
  @EnumSource(Revocation.class)
  void toolOfMcpIsRefused(Revocation way) throws SQLException {
    String arguments =
        RawMcp.in(domain.domain(), "'collection': '?', 'key': 'k'", collection().name());

    LiveSettings mcp = RawMcp.enable("read");
    try (mcp) {
      Reply reply = stall("record", way, () -> new RawMcp(client).send("get_record", arguments));

      assertThat(reply.text()).contains(way.codeOfPlainRead());
    }
  }

  @Test
  void receiveLeavesOutThePartsWhoseGrantHasEnded() throws SQLException {
    RestQueue queue = queue(PROTECTED);

    requireRedacted("queue_message", () -> queue.as(client).receive());
  }

  @Test
  void receiveOfAGroupLeavesOutThePartsWhoseGrantHasEnded() throws SQLException {
    RestGroup group = group(PROTECTED);

    requireRedacted("topic_body", () -> group.as(client).receive(Map.of()));
  }

  @Test
  void newGrantDoesNotDisturbARead() throws SQLException {
    RestCollection collection = collection();

    Reply reply =
        stall("record", () -> grantAlso("topic:publish"), () -> collection.as(client).read("k"));

    assertThat(reply.expect(200).text()).contains(SECRET);
  }

  @Test
  void lossOfAnotherGrantDoesNotDisturbAPull() throws SQLException {
    String path = mailbox().path() + "/envelopes";
    grantAlso("topic:publish");

    Reply reply = stall("envelope", this::grantAlso, () -> client.get(path));

    assertThat(reply.expect(200).text()).contains(SECRET);
  }

  private void requireRedacted(String table, Supplier<Reply> receive) throws SQLException {
    grantAlso("protected:read");

    Reply reply = stall(table, this::grantAlso, receive).expect(200);

    assertThat(reply.json().path("deliveries")).hasSize(1);
    assertThat(reply.text()).doesNotContain(SECRET);
  }

  private Reply stall(String table, Revocation way, Supplier<Reply> read) throws SQLException {
    Reply reply = stall(table, () -> revoke(way), read);
    assertThat(reply.text()).doesNotContain(SECRET);
    return reply;
  }

  private static <T> T stall(String table, Runnable change, Supplier<T> read) throws SQLException {
    CompletableFuture<T> result;
    try (LockedTable locked = new LockedTable(TestServer.openDatabase(), table)) {
      result = CompletableFuture.supplyAsync(read, task -> new Thread(task).start());
      locked.awaitStatement(READS.get(table));
      change.run();
    }
    return result.join();
  }

  private void revoke(Revocation way) {
    switch (way) {
      case TOKEN ->
          domain
              .admin()
              .delete("/principals/" + reader.id() + "/tokens/" + reader.tokenId())
              .expect(204);
      case GRANTS -> domain.replaceGrants(reader);
    }
  }

  /** Gives the reader its first grants and these, and no others. */
  private void grantAlso(String... more) {
    domain.replaceGrants(
        reader,
        Stream.concat(Stream.of(READING), Stream.of(more))
            .map(capability -> domain.grant(capability, "*"))
            .toArray(TestDomain.Grant[]::new));
  }

  private RestMailbox mailbox() {
    RestMailbox mailbox = domain.mailbox();
    mailbox.submit(SECRET, SECRET.getBytes(UTF_8)).expect(201);
    return mailbox;
  }

  private RestQueue queue(Map<String, ?> policy) {
    RestQueue queue = RestQueue.in(domain, policy);
    queue.as(writer()).enqueue("m1", CONTENT).expect(201);
    return queue;
  }

  private RestGroup group(Map<String, ?> ofTopic) {
    RestTopic topic = RestTopic.in(domain, ofTopic);
    RestGroup group = RestGroup.of(topic, Map.of());
    topic.as(writer()).publish("e1", CONTENT).expect(201);
    return group;
  }

  private RestCollection collection() {
    RestCollection collection = RestCollection.in(domain, Map.of());
    collection.write("k", SECRET).expect(201);
    return collection;
  }

  private TestPrincipal writer() {
    return domain.principalWith("admin", "protected:write");
  }
}
