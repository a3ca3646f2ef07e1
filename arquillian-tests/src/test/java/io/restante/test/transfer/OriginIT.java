package io.restante.test.transfer;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.contract.OwnResources;
import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.Reply;
import io.restante.test.queue.RestQueue;
import io.restante.test.request.Refusals;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The origin, by which a queue recognizes a repeated message of a forward. */
@ExtendWith(OwnResources.class)
record OriginIT(TestDomain domain, RestQueue queue) {

  private static final Map<String, String> ORIGIN = Map.of("id", "first");
  private static final Map<String, Object> FIRST = Map.of("origin", ORIGIN);
  private static final Map<String, Object> SECOND = Map.of("origin", Map.of("id", "second"));

  @Test
  void sameOriginIsADuplicateInEveryState() {
    Reply first = queue.enqueue("m1", FIRST).expect(201);

    requireDuplicate(first);
    RestQueue.Given leased = queue.take();
    requireDuplicate(first);
    queue.settle("nack", List.of(leased.token()), Map.of("final", true)).expect(200);
    requireDuplicate(first);
    queue.act("redrive", "m1").expect(200);
    assertThat(queue.result("ack", queue.take())).isEqualTo("ACKED");
    requireDuplicate(first);

    assertThat(queue.counter("storedMessages")).isZero();
  }

  @Test
  void fullQueueRecognizesADuplicate() {
    queue.put(Map.of("maxStoredMessages", 1)).expect(200);

    requireDuplicate(queue.enqueue("m1", FIRST).expect(201));
  }

  @Test
  void sameContentWithAnotherOriginOrPrincipalIsAConflict() {
    RestQueue ofOther = queue.as(domain.principal(domain.grant("queue:enqueue", "*")));
    queue.enqueue("m1", FIRST).expect(201);
    queue.enqueue("plain").expect(201);

    Refusals.require(queue.enqueue("m1", SECOND), 409, "CONFLICT");
    Refusals.require(ofOther.enqueue("m1", FIRST), 409, "CONFLICT");
    Refusals.require(queue.enqueue("plain", FIRST), 409, "CONFLICT");
    Refusals.require(queue.enqueue("m1"), 409, "CONFLICT");
  }

  @Test
  void eachItemOfABatchHasItsOrigin() {
    List<Map<String, Object>> items =
        Stream.of("first", "first", "second")
            .map(
                id ->
                    RestQueue.message(
                        "m1", Map.of("queue", queue.name(), "origin", Map.of("id", id))))
            .toList();

    Reply reply =
        domain.admin().post("/domains/" + domain.domain() + "/messages", Map.of("items", items));

    assertThat(reply.expect(200).json().path("items"))
        .extracting(item -> item.path("status").asInt())
        .containsExactly(201, 200, 409);
  }

  @Test
  void queueWithoutOrderLeavesOutTheKeyOnlyIfThereIsAnOrigin() {
    Refusals.requireInvalid(queue.enqueueOrdered("m1", "a"), "orderingKey");

    queue.enqueue("m1", Map.of("orderingKey", "a", "origin", ORIGIN)).expect(201);

    assertThat(queue.inspect("m1").expect(200).json().has("orderingKey")).isFalse();
  }

  @Test
  void originNeedsAnIdAndAtMostEightHops() {
    Refusals.requireInvalid(queue.enqueue("m1", Map.of("origin", Map.of("hops", 1))), "origin.id");
    Refusals.requireInvalid(sendWithHops(-1), "origin.hops");
    Refusals.requireInvalid(sendWithHops(9), "origin.hops");
    sendWithHops(8).expect(201);
  }

  private Reply sendWithHops(int hops) {
    return queue.enqueue("m1", Map.of("origin", Map.of("id", "first", "hops", hops)));
  }

  private void requireDuplicate(Reply first) {
    Reply again = queue.enqueue("m1", Map.of("origin", ORIGIN, "payload", "other")).expect(200);
    assertThat(again.json().path("duplicate").asBoolean()).isTrue();
    assertThat(again.text("enqueuedAt")).isEqualTo(first.text("enqueuedAt"));
  }
}
