package io.restante.test.atomic;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.restante.test.contract.OwnResources;
import io.restante.test.fixture.TestDomain;
import io.restante.test.fixture.TestPrincipal;
import io.restante.test.harness.Reply;
import io.restante.test.harness.RestClient;
import io.restante.test.harness.StoppedClock;
import io.restante.test.queue.RestQueue;
import io.restante.test.record.RestCollection;
import io.restante.test.request.Refusals;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Commands that are sent again: with the same delivery, idempotency key, or key of an inbox. */
@ExtendWith(OwnResources.class)
class RepeatedCommandIT {
  private final TestDomain domain;
  private final RestQueue input;
  private final RestCollection handled;
  private final Workspace work;

  RepeatedCommandIT(TestDomain domain, RestQueue input, RestCollection handled) {
    this.domain = domain;
    this.input = input;
    this.handled = handled;
    this.work = Workspace.in(domain);
  }

  @Test
  void deliveryIsTheKeyOfItsCommand() {
    input.enqueue("order").expect(201);
    Map<String, Object> command = work.completion(input, input.take());
    Reply first = work.run(command).expect(200);

    Reply second = work.run(command).expect(200);

    assertThat(first.text("alreadyProcessed")).isEqualTo("false");
    assertThat(second.json())
        .hasToString(
            "{\"alreadyProcessed\":true,\"committedAt\":\"%s\"}", first.text("committedAt"));
    assertThat(RestCollection.revision(work.read("order"))).isOne();
    command.remove("events");
    Refusals.require(work.run(command), 409, "STALE_LEASE");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void lackOfRoomIsStoredOnlyOnRequest(boolean keep) {
    work.queue().put(Map.of("maxStoredMessages", 1)).expect(200);
    work.queue().enqueue("first").expect(201);
    Map<String, Object> command = work.outputs("order");
    command.put("keepRefusals", keep);
    RestClient keyed = domain.admin().withKey(TestDomain.unique("key"));
    Reply refused = keyed.post(work.commandsPath(), command).expect(429);
    work.queue().put(Map.of("maxStoredMessages", 2)).expect(200);

    keyed.post(work.commandsPath(), command).expect(keep ? 429 : 200);

    assertThat(refused.json().required("retryable").asBoolean()).isEqualTo(!keep);
    work.run(command).expect(keep ? 400 : 200);
  }

  @Test
  void repetitionNeedsTheCurrentGrants() {
    TestDomain.Grant write = domain.grant("record:write", "collections/*");
    TestDomain.Grant send = domain.grant("queue:enqueue", "queues/*");
    TestPrincipal worker = domain.principal(write, send);
    RestClient keyed = worker.client().withKey(TestDomain.unique("key"));
    Map<String, ?> command = Map.of("inbox", inbox(), "messages", List.of(work.message("m", 0)));
    Reply first = keyed.post(work.commandsPath(), command).expect(200);

    domain.replaceGrants(worker, write);
    keyed.post(work.commandsPath(), command).expect(404);
    domain.replaceGrants(worker, send);
    keyed.post(work.commandsPath(), command).expect(404);
    domain.replaceGrants(worker, write, send);

    assertThat(keyed.post(work.commandsPath(), command).json()).isEqualTo(first.json());
    requireReceipt(work.run(command), first);
  }

  @Test
  void inboxReturnsTheFirstReceiptAndOnlyAcknowledges() {
    Map<String, Object> command = work.outputs("order");
    command.put("inbox", inbox());
    Reply first = work.run(command).expect(200);
    input.enqueueAll(List.of("stale", "valid"));
    List<RestQueue.Given> deliveries = List.of(input.take(), input.take());
    input.result("release", deliveries.get(0));
    command.put(
        "acks",
        deliveries.stream()
            .map(each -> Map.of("queue", input.name(), "token", each.token()))
            .toList());

    requireReceipt(work.run(command), first);

    assertThat(handled.read("orders:17").json().path("value")).isEqualTo(first.json());
    assertThat(input.state("stale")).isEqualTo("READY");
    assertThat(input.state("valid")).isEqualTo("ACKED");
    assertThat(RestCollection.revision(work.read("order"))).isOne();
    command.remove("events");
    Refusals.require(work.run(command), 409, "CONFLICT");
  }

  @Test
  void digestOfTheCallerReplacesThatOfTheMembers() {
    Reply first = handle("one", "digest").expect(200);

    requireReceipt(handle("two", "digest"), first);

    Refusals.require(handle("one", "other"), 409, "CONFLICT");
    work.requireOutputs(List.of("one"));
  }

  @Test
  void entryIsARecord() {
    handled.put(Map.of("ttlSeconds", 60)).expect(200);
    handle("one", "digest").expect(200);
    handled.damage("orders:17");
    Refusals.require(handle("two", "digest"), 500, "STORAGE_DAMAGED");
    handled.write("orders:17", "ordinary").expect(200);
    Refusals.require(handle("two", "digest"), 409, "CONFLICT");
    handled.deleteRecord("orders:17").expect(204);
    handle("two", "digest").expect(200);

    StoppedClock.at(Instant.parse(handled.read("orders:17").text("expiresAt")));
    try {
      handle("three", "digest").expect(200);
    } finally {
      StoppedClock.release();
    }

    work.requireOutputs(List.of("one", "two", "three"));
  }

  @Test
  void receiptMustFitTheCollection() {
    handled.put(Map.of("maxRecordBytes", 100)).expect(200);

    Refusals.requireInvalid(handle("one", "digest"), "The receipt");

    work.requireOutputs(List.of());
    work.run(Map.of("inbox", inbox())).expect(200);
  }

  @Test
  void recordOfTheInboxCountsAsNamed() {
    Refusals.requireInvalid(
        work.run(
            Map.of(
                "inbox",
                work.record("k", Map.of()),
                "records",
                List.of(work.record("k", Map.of("value", 1))))),
        "records");
  }

  private Reply handle(String output, String digest) {
    Map<String, Object> command = work.outputs(output);
    command.put(
        "inbox", Map.of("collection", handled.name(), "key", "orders:17", "digest", digest));
    return work.run(command);
  }

  private Map<String, String> inbox() {
    return Map.of("collection", handled.name(), "key", "orders:17");
  }

  private static void requireReceipt(Reply again, Reply first) {
    ObjectNode receipt = first.json().deepCopy();
    assertThat(again.expect(200).json()).isEqualTo(receipt.put("alreadyProcessed", true));
  }
}
