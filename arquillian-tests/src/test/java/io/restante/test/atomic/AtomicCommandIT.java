package io.restante.test.atomic;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.NullNode;
import io.restante.test.contract.OwnResources;
import io.restante.test.fixture.TestDomain;
import io.restante.test.fixture.TestPrincipal;
import io.restante.test.harness.Reply;
import io.restante.test.harness.RestClient;
import io.restante.test.harness.Together;
import io.restante.test.mailbox.RestMailbox;
import io.restante.test.queue.RestQueue;
import io.restante.test.queue.RestQueue.Given;
import io.restante.test.record.RestCollection;
import io.restante.test.request.Refusals;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Commands that acknowledge, send and submit over REST. Either all members are done or none. */
@ExtendWith(OwnResources.class)
record AtomicCommandIT(
    TestDomain domain,
    RestQueue input,
    RestQueue output,
    RestMailbox mailbox,
    RestCollection stock) {

  @Test
  void allMembersAreDoneTogether() {
    input.enqueue("order-1").expect(201);
    Given order = input.take();

    Reply reply =
        run(List.of(ack(order)), List.of(message(output, "ship-1")), List.of(envelope("mail-1")))
            .expect(200);

    assertThat(reply.json().path("acks").get(0).path("result").asText()).isEqualTo("ACKED");
    assertThat(reply.json().path("messages").get(0).path("state").asText()).isEqualTo("READY");
    assertThat(reply.json().path("envelopes").get(0).path("duplicate").asBoolean(true)).isFalse();
    assertThat(reply.text("committedAt")).isNotBlank();
    assertThat(input.state("order-1")).isEqualTo("ACKED");
    assertThat(output.take().messageId()).isEqualTo("ship-1");
    assertThat(mailbox.pendingIds()).containsExactly("mail-1");
  }

  @Test
  void recordsAreWrittenDeletedAndChecked() {
    long lamp = RestCollection.revision(stock.write("lamp", 1));
    stock.write("table", 1).expect(201);
    JsonNode results =
        domain
            .admin()
            .post(
                path(),
                Map.of(
                    "records",
                    List.of(
                        record("lamp", Map.of("ifRevision", lamp)),
                        record("table", Map.of("delete", true)),
                        record("chair", Map.of("ifRevision", 0, "value", NullNode.getInstance())))))
            .expect(200)
            .json()
            .path("records");

    assertThat(results).hasToString("[{},{},{\"revision\":3}]");
    assertThat(RestCollection.revision(stock.read("lamp"))).isEqualTo(lamp);
    stock.read("table").expect(404);
    assertThat(stock.read("chair").json().required("value").isNull()).isTrue();
  }

  @Test
  void allMalformedMembersAreNamed() {
    Reply refused =
        domain
            .admin()
            .post(
                path(),
                Map.of(
                    "acks",
                    List.of(
                        Map.of("token", "none"),
                        Map.of("queue", "q", "topic", "t", "token", "other")),
                    "records",
                    List.of(
                        record("a", Map.of()),
                        record("b", Map.of("value", 1)),
                        record("c", Map.of("value", 1, "delete", true)),
                        record("d", Map.of("ifRevision", -1))),
                    "inbox",
                    record("e", Map.of("digest", ""))));

    Refusals.require(refused, 400, "VALIDATION_FAILED");
    assertThat(refused.json().findValuesAsText("member"))
        .containsExactly("acks[0]", "acks[1]", "records[0]", "records[2]", "records[3]", "inbox");
    assertThat(stock.counter("recordCount")).isZero();
  }

  @Test
  void duplicateNeedsNoRoom() {
    RestQueue small = RestQueue.in(domain, Map.of("maxStoredMessages", 2));
    small.enqueue("m1").expect(201);

    Reply reply = run(List.of(), List.of(message(small, "m1"), message(small, "m2")), List.of());

    assertThat(reply.expect(200).json().findValuesAsText("duplicate"))
        .containsExactly("true", "false");
  }

  @Test
  void acknowledgedMessageMakesRoomInTheSameQueue() {
    RestQueue small = RestQueue.in(domain, Map.of("maxStoredMessages", 1));
    small.enqueue("m1").expect(201);

    run(List.of(ack(small, small.take())), List.of(message(small, "m2")), List.of()).expect(200);

    assertThat(small.take().messageId()).isEqualTo("m2");
  }

  @Test
  void retryWithTheSameKeyGetsTheFirstResponse() {
    input.enqueue("order-1").expect(201);
    output.enqueue("ship-2").expect(201);
    Map<String, ?> done =
        members(List.of(ack(input.take())), List.of(message(output, "ship-1")), List.of());
    Map<String, ?> conflict =
        members(
            List.of(),
            List.of(RestQueue.message("ship-2", Map.of("queue", output.name(), "payload", 2))),
            List.of());

    for (Map<String, ?> command : List.of(done, conflict)) {
      RestClient keyed = domain.admin().withKey(TestDomain.unique("key"));
      Reply first = keyed.post(path(), command);
      Reply second = keyed.post(path(), command);
      assertThat(second.status()).isEqualTo(first.status());
      assertThat(second.json()).isEqualTo(first.json());
      assertThat(second.header("Idempotency-Replayed")).hasValue("true");
    }
  }

  @Test
  void callerNeedsTheGrantsOfAllMembers() {
    TestPrincipal producer = domain.principal(domain.grant("queue:enqueue", "queues/*"));

    Reply refused =
        producer
            .client()
            .post(
                path(),
                members(
                    List.of(), List.of(message(output, "ship-1")), List.of(envelope("mail-1"))));

    Refusals.require(refused, 404, "NOT_FOUND");
    assertThat(output.counter("storedMessages")).isZero();
  }

  @Test
  void malformedCommandsAreRefused() {
    Map<String, Object> once = message(output, "m");
    List<Map<String, Object>> many =
        IntStream.range(0, 101).mapToObj(i -> message(output, "m" + i)).toList();

    Refusals.requireInvalid(run(List.of(), many, List.of()), "The command");
    Refusals.requireInvalid(run(List.of(), List.of(once, once), List.of()), "messages");

    Reply malformed = run(List.of(), List.of(once, message(output, "a b")), List.of());
    Refusals.require(malformed, 400, "VALIDATION_FAILED");
    assertThat(malformed.json().path("members").findValuesAsText("member"))
        .containsExactly("messages[1]");
    assertThat(output.counter("storedMessages")).isZero();
  }

  /**
   * Workers move messages from one queue to another, while commands with a refused member run in
   * the same transactions.
   */
  @Test
  @Tag("slow")
  void refusedCommandsDoNotAffectOthersOfTheirTransaction() {
    int count = 200;
    List<String> orders = IntStream.range(0, count).mapToObj(i -> "order-" + i).toList();
    input.enqueueAll(orders);
    output.enqueue("taken").expect(201);
    Map<String, Object> conflict =
        RestQueue.message("taken", Map.of("queue", output.name(), "payload", "other"));

    List<List<String>> moved =
        Together.call(
            16,
            worker -> {
              List<String> done = new ArrayList<>();
              List<Given> taken = RestQueue.deliveries(input.receive(Map.of("maxMessages", 1)));
              while (!taken.isEmpty()) {
                Given order = taken.get(0);
                Map<String, Object> sent = message(output, order.messageId());
                List<Map<String, Object>> mail = List.of(envelope(order.messageId()));
                run(List.of(ack(order)), List.of(sent, conflict), mail).expect(409);
                run(List.of(ack(order)), List.of(sent), mail).expect(200);
                done.add(order.messageId());
                taken = RestQueue.deliveries(input.receive(Map.of("maxMessages", 1)));
              }
              return done;
            });

    assertThat(moved.stream().flatMap(List::stream)).containsExactlyInAnyOrderElementsOf(orders);
    assertThat(input.counter("storedMessages")).isZero();
    assertThat(output.counter("storedMessages")).isEqualTo(count + 1);
    assertThat(mailbox.pendingIds()).containsExactlyInAnyOrderElementsOf(orders);
    Workspace.in(domain).requireConsistent();
  }

  private Reply run(List<?> acks, List<?> messages, List<?> envelopes) {
    return domain.admin().post(path(), members(acks, messages, envelopes));
  }

  private String path() {
    return "/domains/" + domain.domain() + "/commands";
  }

  private static Map<String, ?> members(List<?> acks, List<?> messages, List<?> envelopes) {
    return Map.of("acks", acks, "messages", messages, "envelopes", envelopes);
  }

  private Map<String, String> ack(Given delivery) {
    return ack(input, delivery);
  }

  private static Map<String, String> ack(RestQueue queue, Given delivery) {
    return Map.of("queue", queue.name(), "token", delivery.token());
  }

  private static Map<String, Object> message(RestQueue queue, String id) {
    return RestQueue.message(id, Map.of("queue", queue.name()));
  }

  private Map<String, Object> envelope(String id) {
    return envelope(mailbox, id);
  }

  private static Map<String, Object> envelope(RestMailbox mailbox, String id) {
    return RestMailbox.envelope(id, new byte[10], Map.of("mailbox", mailbox.name()));
  }

  private Map<String, Object> record(String key, Map<String, ?> fields) {
    return new Workspace(domain, stock.name()).record(key, fields);
  }
}
