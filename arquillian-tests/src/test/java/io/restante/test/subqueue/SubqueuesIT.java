package io.restante.test.subqueue;

import static io.restante.test.subqueue.Sends.ids;
import static io.restante.test.subqueue.Sends.receive;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.restante.test.contract.OwnResources;
import io.restante.test.contract.ResourceRows;
import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.Reply;
import io.restante.test.queue.RestQueue;
import io.restante.test.queue.RestQueue.Given;
import io.restante.test.request.Refusals;
import io.restante.test.request.Rows;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Priorities, fairness keys and the two limits over REST. */
@ExtendWith(OwnResources.class)
record SubqueuesIT(TestDomain domain, RestQueue queue) {
  private static final Map<String, ?> URGENT = Map.of("priority", 7, "fairnessKey", "acme");

  @AfterEach
  void requireConsistentQueue() {
    assertThat(inconsistent()).isEmpty();
  }

  @Test
  void highestPriorityComesFirstAndItsSubqueuesTakeTurns() {
    queue.enqueue("low", Map.of("priority", 0)).expect(201);
    queue.enqueueAll(List.of("plain0", "plain1"));
    Sends.ofKey(queue, "a", 3);
    Sends.ofKey(queue, "b", 1);
    queue.enqueue("high", Map.of("priority", 9)).expect(201);

    assertThat(queue.drain())
        .containsExactly("high", "plain0", "a0", "b0", "plain1", "a1", "a2", "low");
    assertThat(subqueues()).hasToString("{\"subqueues\":[],\"total\":0}");
  }

  @Test
  void fieldsAreShownUnlessTheMessageIsPlain() {
    queue.enqueue("urgent", URGENT).expect(201);
    queue.enqueue("plain", Map.of("priority", 4)).expect(201);

    JsonNode deliveries = queue.receive(Map.of("maxMessages", 2)).json().path("deliveries");

    assertUrgent(deliveries.get(0));
    assertUrgent(queue.inspect("urgent").json());
    assertThat(deliveries.get(1).has("priority")).isFalse();
    assertThat(queue.inspect("plain").json().has("priority")).isFalse();
    Reply settled =
        queue.caller().post(queue.path() + "/deliveries/ack", Map.of("items", deliveries));
    assertThat(RestQueue.results(settled)).containsExactly("ACKED", "ACKED");
  }

  @Test
  void repeatedMessageMayDifferInBothFields() {
    queue.enqueue("m", URGENT).expect(201);

    assertThat(queue.enqueue("m").expect(200).json().path("duplicate").asBoolean()).isTrue();
    assertUrgent(queue.inspect("m").json());
  }

  @Test
  void valuesOutOfBoundsAreRefused() {
    Refusals.requireInvalid(queue.enqueue("m", Map.of("priority", 10)), "priority");
    Refusals.requireInvalid(queue.enqueue("m", Map.of("priority", -1)), "priority");
    Refusals.requireInvalid(queue.enqueue("m", Map.of("fairnessKey", "")), "fairnessKey");
    Refusals.requireInvalid(queue.enqueue("m", Map.of("fairnessKey", "a b")), "fairnessKey");
    Refusals.requireInvalid(queue.put(Map.of("maxInFlightPerKey", -1)), "maxInFlightPerKey");
    Refusals.requireInvalid(queue.put(Map.of("maxLeasesPerSecond", 0.0009)), "maxLeasesPerSecond");
    Refusals.requireInvalid(queue.put(Map.of("maxLeasesPerSecond", 10_001)), "maxLeasesPerSecond");
  }

  @Test
  void keysAreTextAndDifferInCase() {
    List<String> keys = List.of("a", "A", "\"'\\%_", "k".repeat(128));
    Sends.all(queue, "m", 8, i -> Map.of("fairnessKey", keys.get(i / 2)));

    assertThat(subqueues().findValuesAsText("fairnessKey"))
        .containsExactlyInAnyOrderElementsOf(keys);
    assertThat(queue.drain()).containsExactly("m0", "m2", "m4", "m6", "m1", "m3", "m5", "m7");
  }

  @Test
  void keyAtItsLimitDelaysNoOtherAndContinuesWhenALeaseEnds() {
    queue.put(Map.of("maxInFlightPerKey", 2)).expect(200);
    Sends.ofKey(queue, "acme", 3);
    queue.enqueue("urgent", URGENT).expect(201);
    Sends.all(queue, "low", 3, i -> Map.of("priority", 1));

    List<Given> leased = receive(queue, 10);

    assertThat(ids(leased)).containsExactly("urgent", "acme0", "low0", "low1", "low2");
    assertThat(queue.inspect("acme1").json().path("notDeliverable"))
        .hasToString("{\"limit\":\"maxInFlightPerKey\",\"why\":\"OVER_LIMIT\"}");
    assertThat(subqueues().path("subqueues").get(0))
        .hasToString("{\"fairnessKey\":\"acme\",\"inFlight\":1,\"priority\":4,\"ready\":2}");
    assertThat(waitingReceive(() -> queue.result("ack", leased.get(0)))).containsExactly("acme1");
    assertThat(waitingReceive(() -> queue.put(Map.of("maxInFlightPerKey", 0)).expect(200)))
        .containsExactly("acme2");
  }

  @Test
  void waitingReceiveEndsWhenTheRateAllowsALease() {
    queue.put(Map.of("maxLeasesPerSecond", 2)).expect(200);
    queue.enqueueAll(List.of("a", "b", "c"));
    List<Given> first = receive(queue, 10);

    Given next = queue.take(Map.of("waitSeconds", 25, "leaseSeconds", 300));

    assertThat(ids(first)).containsExactly("a", "b");
    assertThat(
            Duration.between(
                Instant.parse(first.get(0).leaseUntil()), Instant.parse(next.leaseUntil())))
        .isBetween(Duration.ofMillis(500), Duration.ofSeconds(20));
  }

  @Test
  void changedRateCountsAtOnce() {
    queue.put(Map.of("maxLeasesPerSecond", 0.001)).expect(200);
    queue.enqueueAll(List.of("a", "b"));

    assertThat(ids(receive(queue, 10))).containsExactly("a");
    assertThat(queue.inspect("b").json().at("/notDeliverable/limit").asText())
        .isEqualTo("maxLeasesPerSecond");
    assertThat(queue.put(Map.of("maxAttempts", 2)).json().path("maxLeasesPerSecond").asDouble())
        .isEqualTo(0.001);
    assertThat(receive(queue, 10)).isEmpty();
    assertThat(waitingReceive(() -> queue.put(Map.of("maxLeasesPerSecond", 1)).expect(200)))
        .containsExactly("b");
  }

  @Test
  void largeBodiesAndDamagedOnesAreHandledAsInAPlainQueue() {
    Sends.all(
        queue, "m", 4, i -> Map.of("fairnessKey", "k" + i % 2, "payload", "x".repeat(100_000)));
    change("DELETE FROM queue_body WHERE queue_id = %d AND sequence = 1");

    assertThat(queue.drain()).containsExactly("m2", "m1", "m3");
    assertThat(queue.inspect("m0").text("reason")).isEqualTo("STORAGE_DAMAGED");
    queue.act("cancel", "m0").expect(200);
  }

  @Test
  void redriveMoveAndForwardKeepBothFields() {
    RestQueue moved = RestQueue.in(domain, Map.of());
    RestQueue forwarded = RestQueue.in(domain, Map.of());
    queue.enqueue("m", URGENT).expect(201);
    queue.parkAll();
    assertUrgent(queue.caller().get(queue.path() + "/dead-letters").json().at("/deadLetters/0"));
    queue.act("redrive", "m").expect(200);
    assertUrgent(subqueues().at("/subqueues/0"));
    queue.parkAll();

    queue
        .caller()
        .post(
            queue.path() + "/messages/m/redrive",
            queue.withVersion("m", Map.of("to", moved.name())))
        .expect(200);
    queue
        .caller()
        .put(
            moved.path() + "/forward", Map.of("domain", domain.domain(), "queue", forwarded.name()))
        .expect(201);

    assertUrgent(forwarded.receive(Map.of("waitSeconds", 25)).json().at("/deliveries/0"));
    queue.caller().delete(moved.path() + "/forward").expect(204);
  }

  @Test
  @Tag("thorough")
  void scheduleSendsBothFields() {
    Map<String, ?> item =
        Map.of("queue", queue.name(), "payload", 1, "priority", 7, "fairnessKey", "acme");

    queue
        .caller()
        .put(
            "/domains/" + domain.domain() + "/schedules/once",
            Map.of(
                "at",
                Instant.now().plusSeconds(3).truncatedTo(ChronoUnit.SECONDS).toString(),
                "send",
                item))
        .expect(201);

    assertUrgent(queue.receive(Map.of("waitSeconds", 25)).json().at("/deliveries/0"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "DELETE FROM subqueue_place WHERE queue_id = %d LIMIT 1",
        "DELETE FROM subqueue WHERE queue_id = %d LIMIT 1",
        "UPDATE subqueue SET in_flight = in_flight + 1 WHERE queue_id = %d",
        "UPDATE subqueue SET first_place = 99 WHERE queue_id = %d",
        "UPDATE subqueue SET turn = NULL WHERE queue_id = %d",
        "UPDATE subqueue SET turn = 0 WHERE queue_id = %d",
        "UPDATE queue_counter SET turns = NULL WHERE queue_id = %d"
      })
  void checkFindsWrongRowsAndARepairRebuildsThem(String fault) {
    Sends.ofKey(queue, "a", 3);
    Sends.ofKey(queue, "b", 2);
    Given leased = queue.take();
    change(fault);

    assertThat(inconsistent()).hasSize(1);
    domain
        .admin()
        .post("/admin/check/repair", Map.of("domain", domain.domain(), "queue", queue.name()))
        .expect(200);

    assertThat(queue.result("ack", leased)).isEqualTo("ACKED");
    assertThat(queue.drain()).containsExactly("a1", "b0", "a2", "b1");
  }

  @Test
  void ageOfAQueueIncludesItsSubqueues() {
    queue.enqueue("old", Map.of("priority", 0)).expect(201);
    change(
        "UPDATE queue_message SET state_time = state_time - INTERVAL 1 HOUR WHERE queue_id = %d");
    queue.enqueue("new").expect(201);

    assertThat(queue.get().json().path("oldestSeconds").asLong()).isGreaterThanOrEqualTo(3_600);
  }

  private List<String> waitingReceive(Runnable cause) {
    CompletableFuture<Reply> waiting =
        queue.receiveAsync(Map.of("waitSeconds", 25, "maxMessages", 10));
    // This round trip lets the receive begin to wait first.
    queue.get().expect(200);
    cause.run();
    return ids(RestQueue.deliveries(waiting.join()));
  }

  private JsonNode subqueues() {
    return queue.caller().get(queue.path() + "/subqueues").expect(200).json();
  }

  private JsonNode inconsistent() {
    return domain
        .admin()
        .post("/admin/check", Map.of("domain", domain.domain(), "queuePattern", queue.name()))
        .expect(200)
        .json()
        .required("inconsistent");
  }

  private void change(String sql) {
    Rows.change(sql.formatted(ResourceRows.of("queue", queue.domain(), queue.name()).key()));
  }

  private static void assertUrgent(JsonNode message) {
    assertThat(message.path("priority") + " " + message.path("fairnessKey"))
        .isEqualTo("7 \"acme\"");
  }
}
