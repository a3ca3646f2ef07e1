package io.restante.test.mcp;

import static io.restante.test.mcp.RawMcp.in;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.restante.test.contract.OwnResources;
import io.restante.test.fixture.TestDomain;
import io.restante.test.fixture.TestPrincipal;
import io.restante.test.harness.LiveSettings;
import io.restante.test.harness.Reply;
import io.restante.test.harness.RestClient;
import io.restante.test.queue.RestQueue;
import io.restante.test.request.Refusals;
import io.restante.test.topic.RestTopic;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Arguments, payloads and their limits. */
@Tag("slow")
@ExtendWith(OwnResources.class)
record McpContentIT(TestDomain domain) {

  private static final int PAGE = 256 << 10;

  private static LiveSettings settings;

  @BeforeAll
  static void enable() {
    settings = RawMcp.enable("write");
  }

  @AfterAll
  static void disable() {
    settings.close();
  }

  @Test
  void payloadsKeepTheirNumbersOrderAndDepth(RestTopic topic) {
    String payload =
        "[".repeat(63) + "{\"z\":1.10,\"a\":12345678901234567890123,\"e\":1E+2}" + "]".repeat(63);
    call(
        "commit",
        "'idempotencyKey': 'k', 'events': [{'topic': '?', 'eventId': 'e', 'type': 't', 'payload': ?}]",
        topic.name(),
        payload);

    Reply read = RawMcp.admin().send("read_events", of("'topic': '?'", topic.name()));

    assertThat(read.text()).contains(payload);
    assertThat(read.json().at("/result/content/0/text").asText()).contains(payload);
  }

  @Test
  void messageHasItsContentOnlyWithTheGrantAndUntilItIsFinished(RestQueue queue) {
    queue.enqueue("m").expect(201);
    String named = of("'queue': '?', 'messageId': 'm'", queue.name());
    TestPrincipal inspector = domain.principal(domain.grant("queue:inspect", "queues/*"));

    assertThat(new RawMcp(inspector.client()).call("get_message", named).fieldNames())
        .toIterable()
        .containsExactly("message");
    assertThat(domain.admin().get("/admin/audit?principal=" + inspector.id()).json().get("records"))
        .isEmpty();
    JsonNode shown = RawMcp.admin().call("get_message", named);
    assertThat(shown.at("/content/payload/of").asText()).isEqualTo("m");

    call(
        "commit",
        "'idempotencyKey': 'k', 'messageChanges': [{'queue': '?', 'messageId': 'm', 'action':"
            + " 'CANCEL', 'expectedStateVersion': ?, 'expectedGeneration': ?}]",
        queue.name(),
        shown.at("/message/stateVersion"),
        shown.at("/message/generation"));
    JsonNode finished = RawMcp.admin().call("get_message", named);
    assertThat(finished.at("/message/state").asText()).isEqualTo("CANCELLED");
    assertThat(finished).hasSize(1);
  }

  @Test
  void protectedPartsReachOnlyCallersWithTheGrant() {
    String parts = "'settings': {'protected': {'fields': ['/card'], 'headers': ['secret']}}";
    String value = "{'card': 'MARKER', 'item': 'lamp'}";
    String content = "'payload': " + value + ", 'headers': {'secret': 'MARKER'}";
    call("configure", "'kind': 'queue', 'queue': 'q', " + parts);
    call("configure", "'kind': 'topic', 'topic': 't', " + parts);
    call("configure", "'kind': 'group', 'topic': 't', 'group': 'g'");
    call(
        "configure",
        "'kind': 'collection', 'collection': 'c', 'settings': {'protected': {'fields': ['/card']}}");
    RawMcp trusted =
        new RawMcp(
            domain
                .principal(
                    domain.grant("admin", "*"),
                    domain.grant("protected:read", "*"),
                    domain.grant("protected:write", "*"))
                .client());
    JsonNode committed =
        trusted.call(
            "commit",
            of(
                "'idempotencyKey': 'k', 'records': [{'collection': 'c', 'key': 'k', 'value': ?}],"
                    + " 'messages': [{'queue': 'q', 'messageId': 'm', ?},"
                    + " {'queue': 'q', 'messageId': 'n', ?}],"
                    + " 'events': [{'topic': 't', 'eventId': 'e', 'type': 't', ?},"
                    + " {'topic': 't', 'eventId': 'f', 'type': 't', ?}]",
                value,
                content,
                content,
                content,
                content));
    assertThat(committed.has("committedAt")).as("%s", committed).isTrue();
    List<Map.Entry<String, String>> reads =
        List.of(
            Map.entry("get_message", "'queue': 'q', 'messageId': 'm'"),
            Map.entry("read_events", "'topic': 't'"),
            Map.entry("get_record", "'collection': 'c', 'key': 'k'"),
            Map.entry("receive", "'kind': 'group', 'topic': 't', 'group': 'g', 'requestId': 'r'"),
            Map.entry(
                "receive",
                "'kind': 'queue', 'requestId': 'r', 'lanes': [{'queue': 'q', 'requestId': 'l'}]"));

    for (Map.Entry<String, String> read : reads) {
      assertThat(RawMcp.admin().send(read.getKey(), of(read.getValue())).text())
          .contains("lamp", "redacted")
          .doesNotContain("MARKER");
      assertThat(trusted.send(read.getKey(), of(read.getValue())).text()).contains("MARKER");
    }
  }

  @Test
  void wrongArgumentsAreRefusedWithWhatToSend() {
    String queue = "'kind': 'queue', 'queue': 'q', ";

    requireInvalid(call("get_resource", "'kind': 'principal'"), "kind must be one of [queue, ");
    requireInvalid(call("get_resource", "'kind': 'queue'"), "queue is required");
    requireInvalid(call("get_resource", "'kind': 'queue', 'queue': {}"), "queue must not be an");
    requireInvalid(
        call("control", queue + "'action': 'delete'"), "[pause, resume, purge, redrive]");
    requireInvalid(call("configure", queue + "'maxAttempts': 3"), "idempotencyKey, settings");
    requireInvalid(call("configure", queue + "'settings': {'max_attempts': 3}"), "maxAttempts");
    requireInvalid(call("commit", "'messages': []"), "idempotencyKey is required");
    requireInvalid(call("receive", "'kind': 'queue', 'lanes': []"), "requestId is required");
    requireInvalid(
        call("receive", "'kind': 'queue', 'requestId': 'r', 'lanes': [null, 1]"), "lanes");
    requireInvalid(
        call("receive", "'kind': 'group', 'topic': 't', 'group': 'g', 'waitSeconds': 5"),
        "may have only these");
  }

  @Test
  void changeIsAuditedWithItsCallerAndRequest() {
    TestPrincipal manager = domain.principal(domain.grant("queue:manage", "queues/*"));

    Reply made =
        new RawMcp(manager.client()).send("configure", of("'kind': 'queue', 'queue': 'q'"));

    assertThat(domain.admin().get("/admin/audit?principal=" + manager.id()).text())
        .contains("queues/q", made.header("X-Request-Id").orElseThrow());
  }

  @Test
  void requestHasAtMost8MiB() {
    String ping = RawMcp.message("ping", "");
    RestClient client = RestClient.admin().with(RawMcp.VERSION, "2025-11-25");

    client.post("/mcp", " ".repeat((8 << 20) - ping.length()) + ping).expect(200);
    Reply refused = client.post("/mcp", " ".repeat((8 << 20) + 1 - ping.length()) + ping);

    Refusals.require(refused, 413, "PAYLOAD_TOO_LARGE");
  }

  @Test
  void pagesOfEventsEndAt256KiBAndMissNothing() {
    RestTopic topic = RestTopic.in(domain, Map.of("payloadLimitBytes", 1 << 20));
    List.of("e1", "e2", "e3").forEach(id -> topic.publishBytes(id, 100_000).expect(201));
    topic.publishBytes("large", 2 * PAGE).expect(201);
    List<List<String>> pages = new ArrayList<>();

    JsonNode page = call("read_events", "'topic': '?'", topic.name());
    assertThat(page.toString().length()).isLessThanOrEqualTo(PAGE);
    pages.add(page.findValuesAsText("eventId"));
    while (page.path("hasMore").asBoolean()) {
      page = call("read_events", "'topic': '?', 'cursor': ?", topic.name(), page.get("nextCursor"));
      pages.add(page.findValuesAsText("eventId"));
    }

    assertThat(pages).containsExactly(List.of("e1", "e2"), List.of("e3"), List.of("large"));
  }

  @Test
  void receiveEndsAt256KiBUnlessItAsksForOneMessage() {
    RestQueue queue = RestQueue.in(domain, Map.of("payloadLimitBytes", 1 << 20));
    List.of("m1", "m2", "m3")
        .forEach(id -> queue.enqueue(id, Map.of("payload", "x".repeat(100_000))).expect(201));
    queue.enqueue("large", Map.of("payload", "x".repeat(2 * PAGE))).expect(201);

    assertThat(receive(queue, "a", 9).findValuesAsText("messageId")).containsExactly("m1", "m2");
    assertThat(receive(queue, "b", 9).findValuesAsText("messageId")).containsExactly("m3");
    assertThat(receive(queue, "c", 9).at("/lanes/0/neededBytes").asInt()).isGreaterThan(PAGE);
    assertThat(receive(queue, "d", 1).findValuesAsText("messageId")).containsExactly("large");
  }

  private JsonNode receive(RestQueue queue, String id, int maxMessages) {
    return call(
        "receive",
        "'kind': 'queue', 'requestId': 'r', 'lanes': [{'queue': '?', 'requestId': '?',"
            + " 'maxMessages': ?, 'maxBytes': 4000000}]",
        queue.name(),
        id,
        maxMessages);
  }

  private static void requireInvalid(JsonNode problem, String detail) {
    assertThat(problem.path("code").asText()).as("%s", problem).isEqualTo("VALIDATION_FAILED");
    assertThat(problem.path("detail").asText()).contains(detail).doesNotContain("(line");
  }

  private JsonNode call(String tool, String fields, Object... values) {
    return RawMcp.admin().call(tool, of(fields, values));
  }

  private String of(String fields, Object... values) {
    return in(domain.domain(), fields, values);
  }
}
