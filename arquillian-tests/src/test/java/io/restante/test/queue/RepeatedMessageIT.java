package io.restante.test.queue;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.restante.test.contract.OwnResources;
import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.Reply;
import io.restante.test.harness.TestServer;
import io.restante.test.request.Refusals;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Messages that are sent twice over REST. The same message of the same principal is a duplicate,
 * and every other one with its id is a conflict. Neither changes the queue.
 */
@ExtendWith(OwnResources.class)
record RepeatedMessageIT(TestDomain domain, RestQueue queue) {

  @Test
  void repeatedMessageIsADuplicateInEveryState() {
    Reply first = queue.enqueue("m1").expect(201);
    assertThat(first.json().path("duplicate").asBoolean(true)).isFalse();

    requireDuplicate(queue.enqueue("m1"), "READY", first);
    RestQueue.Given leased = queue.take();
    requireDuplicate(queue.enqueue("m1"), "LEASED", first);
    queue.result("ack", leased);
    requireDuplicate(queue.enqueue("m1"), "ACKED", first);

    assertThat(queue.counter("storedMessages")).isZero();
    assertThat(RestQueue.deliveries(queue.receive())).isEmpty();
  }

  @Test
  void timesOfARepeatedMessageMayDiffer() {
    queue.enqueue("m1").expect(201);
    String past = TestServer.now().minusSeconds(1).toString();
    String soon = TestServer.now().plusSeconds(60).toString();

    queue.enqueue("m1", Map.of("notBefore", soon)).expect(200);
    queue.enqueue("m1", Map.of("expiresAt", past)).expect(200);

    assertThat(queue.state("m1")).isEqualTo("READY");
  }

  @Test
  void aRepeatedMessageMayBelongToAnotherTrace() {
    queue.enqueue("m1", Map.of("headers", Map.of("traceparent", "first"))).expect(201);

    queue
        .enqueue("m1", Map.of("headers", Map.of("traceparent", "2", "tracestate", "2")))
        .expect(200);
    queue.enqueue("m1").expect(200);
    queue.enqueue("m1", Map.of("headers", Map.of("traceparent", "first", "a", "b"))).expect(409);

    assertThat(queue.receive().json().findValuesAsText("traceparent")).containsExactly("first");
  }

  @Test
  void otherContentIsAConflict() {
    RestQueue ordered =
        RestQueue.in(domain, Map.of("ordering", "STRICT_PER_KEY", "payloadLimitBytes", 100));
    ordered.enqueueOrdered("m1", "k").expect(201);
    queue.enqueue("m1", Map.of("headers", Map.of("a", "bc"))).expect(201);

    assertThat(
            List.of(
                queue.enqueue("m1"),
                queue.enqueue("m1", Map.of("headers", Map.of("ab", "c"))),
                queue.enqueue("m1", Map.of("headers", Map.of("a", "bc"), "payload", 1)),
                queue.enqueue("m1", Map.of("headers", Map.of("a", "bc"), "orderingKey", "k")),
                queue.enqueue("m1", Map.of("payload", "x".repeat(300_000))),
                ordered.enqueue("m1"),
                ordered.enqueueOrdered("m1", "other"),
                ordered.enqueue("m1", Map.of("orderingKey", "k", "payload", "x".repeat(100)))))
        .allSatisfy(reply -> Refusals.require(reply, 409, "CONFLICT"));
  }

  @Test
  void messageOfAnotherPrincipalIsAConflict() {
    queue.enqueue("m1").expect(201);
    RestQueue other = queue.as(domain.principal(domain.grant("queue:enqueue", "queues/*")));

    Refusals.require(other.enqueue("m1"), 409, "CONFLICT");

    assertThat(queue.counter("storedMessages")).isEqualTo(1);
  }

  @Test
  void fullQueueRecognizesARepeatedMessage() {
    RestQueue small = RestQueue.in(domain, Map.of("maxStoredMessages", 1));
    small.enqueue("m1").expect(201);

    small.enqueue("m1").expect(200);
    Refusals.require(small.enqueue("m1", Map.of("payload", 1)), 409, "CONFLICT");
    Refusals.require(small.enqueue("m2"), 429, "RESOURCE_EXHAUSTED");
    assertThat(statuses(send(small, "m2", "m1"))).containsExactly(429, 200);
  }

  @Test
  void producerIsNotAdvisedToSendAgainIfTheContentCannotBeCompared() {
    queue.enqueue("m1").expect(201);
    QueueRows.change(queue, "UPDATE queue_message SET content_hash = '' WHERE queue_id = %d");

    Reply repeated = queue.enqueue("m1");

    Refusals.require(repeated, 409, "CONFLICT");
    assertThat(repeated.text("detail"))
        .contains("cannot be compared")
        .doesNotContain("new messageId");
  }

  @Test
  void pausedQueueRecognizesARepeatedMessage() {
    queue.enqueue("m1").expect(201);
    queue.pause().expect(200);

    queue.enqueue("m1").expect(200);
    Refusals.require(queue.enqueue("m1", Map.of("payload", 1)), 409, "CONFLICT");
    assertThat(statuses(send(queue, "m1", "m2"))).containsExactly(200, 201);
  }

  @Test
  void eachItemOfABatchIsComparedAlone() {
    Reply first = queue.enqueue("m1").expect(201);

    Reply reply =
        send(
            List.of(
                item(queue, "m1", Map.of()),
                item(queue, "m1", Map.of("payload", 1)),
                item(queue, "m2", Map.of()),
                item(queue, "m2", Map.of()),
                item(queue, "m2", Map.of("payload", 1))));

    assertThat(statuses(reply)).containsExactly(200, 409, 201, 200, 409);
    JsonNode items = reply.json().path("items");
    assertThat(items.get(0).path("enqueuedAt").asText()).isEqualTo(first.text("enqueuedAt"));
    assertThat(items)
        .extracting(item -> item.path("duplicate").asText())
        .containsExactly("true", "", "false", "true", "");
    assertThat(queue.counter("storedMessages")).isEqualTo(2);
  }

  @Test
  void repeatedMessageDoesNotKeepLaterOnesOfItsOrderingKeyBack() {
    RestQueue ordered = RestQueue.in(domain, Map.of("ordering", "STRICT_PER_KEY"));
    ordered.enqueueOrdered("m1", "k").expect(201);

    Reply reply =
        send(
            List.of(
                item(ordered, "m1", Map.of("orderingKey", "k")),
                item(ordered, "m2", Map.of("orderingKey", "k"))));

    assertThat(statuses(reply)).containsExactly(200, 201);
  }

  private static void requireDuplicate(Reply reply, String state, Reply first) {
    reply.expect(200);
    assertThat(reply.json().path("duplicate").asBoolean()).isTrue();
    assertThat(reply.text("messageId")).isEqualTo(first.text("messageId"));
    assertThat(reply.text("enqueuedAt")).isEqualTo(first.text("enqueuedAt"));
    assertThat(reply.text("state")).isEqualTo(state);
  }

  private Reply send(RestQueue to, String first, String second) {
    return send(List.of(item(to, first, Map.of()), item(to, second, Map.of())));
  }

  private Reply send(List<Map<String, Object>> items) {
    return domain
        .admin()
        .post("/domains/" + domain.domain() + "/messages", Map.of("items", items))
        .expect(200);
  }

  private static Map<String, Object> item(RestQueue to, String id, Map<String, ?> fields) {
    Map<String, Object> item = RestQueue.message(id, fields);
    item.put("queue", to.name());
    return item;
  }

  private static List<Integer> statuses(Reply reply) {
    List<Integer> statuses = new ArrayList<>();
    reply.json().path("items").forEach(item -> statuses.add(item.path("status").asInt()));
    return statuses;
  }
}
