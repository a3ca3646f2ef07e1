package io.restante.test.group;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.restante.test.contract.OwnResources;
import io.restante.test.fixture.TestDomain;
import io.restante.test.group.RestGroup.Delivery;
import io.restante.test.harness.Reply;
import io.restante.test.harness.TestServer;
import io.restante.test.request.Refusals;
import io.restante.test.topic.RestTopic;
import io.restante.test.topic.TopicRows;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Events that ran out of attempts: their list, and how they are redriven or discarded. */
@ExtendWith(OwnResources.class)
record GroupDeadLetterIT(TestDomain domain, RestTopic topic) {

  @AfterEach
  void resetClock() {
    TestServer.resetClock();
  }

  /** Creates a group in which each event has one attempt. */
  private RestGroup group(Map<String, ?> settings) {
    RestGroup group = RestGroup.of(topic, settings);
    group.put(Map.of("maxAttempts", 1)).expect(200);
    return group;
  }

  /** Leases the next event and lets it fail. */
  private static void fail(RestGroup group, String eventId, String reason) {
    Delivery leased = group.take();
    assertThat(leased.eventId()).isEqualTo(eventId);
    assertThat(group.result("nack", leased, Map.of("reason", reason))).isEqualTo("DEAD_LETTERED");
  }

  private static List<Integer> positions(RestGroup group) {
    List<Integer> positions = new ArrayList<>();
    group
        .deadLetters("")
        .expect(200)
        .json()
        .path("deadLetters")
        .forEach(letter -> positions.add(letter.path("position").asInt()));
    return positions;
  }

  private static void requireCount(Reply reply, String field, int count, boolean hasMore) {
    JsonNode json = reply.expect(200).json();
    assertThat(json.path(field).asInt(-1)).as(reply.toString()).isEqualTo(count);
    assertThat(json.path("hasMore").asBoolean(!hasMore)).as(reply.toString()).isEqualTo(hasMore);
  }

  @Test
  void deadLetterHasItsEventReasonAndAttempts() {
    RestGroup group = RestGroup.of(topic, Map.of("maxAttempts", 2, "retryBaseMillis", 1));
    topic.publish("e1", Map.of("type", "order.placed", "key", "customer-4")).expect(201);
    assertThat(group.result("nack", group.take())).isEqualTo("SCHEDULED");
    Delivery last = group.take(Map.of("waitSeconds", 25));
    assertThat(group.result("nack", last, Map.of("reason", "NO_STOCK"))).isEqualTo("DEAD_LETTERED");

    JsonNode page = group.deadLetters("").expect(200).json();

    assertThat(page.path("hasMore").asBoolean(true)).isFalse();
    assertThat(page.path("deadLetters")).hasSize(1);
    JsonNode letter = page.path("deadLetters").get(0);
    assertThat(Instant.parse(letter.path("lastSeen").asText()))
        .isAfterOrEqualTo(Instant.parse(letter.path("firstSeen").asText()));
    assertThat(letter.properties())
        .filteredOn(field -> !field.getKey().endsWith("Seen"))
        .extracting(Object::toString)
        .containsExactlyInAnyOrder(
            "position=1",
            "eventId=\"e1\"",
            "type=\"order.placed\"",
            "key=\"customer-4\"",
            "reason=\"NO_STOCK\"",
            "attempts=2",
            "redriven=false");
  }

  @Test
  @Tag("slow")
  void eventWithoutAReasonHasExhaustedItsAttempts() {
    RestGroup group = group(Map.of());
    group.publish("e1", "e2");
    assertThat(group.result("nack", group.take())).isEqualTo("DEAD_LETTERED");
    group.take(Map.of("leaseSeconds", 10));
    TestServer.advanceClock(Duration.ofSeconds(11));

    await().atMost(Duration.ofMinutes(1)).until(() -> group.counter("deadLetters") == 2);

    assertThat(group.deadLetters("").json().findValuesAsText("reason"))
        .containsExactly("ATTEMPTS_EXHAUSTED", "ATTEMPTS_EXHAUSTED");
    assertThat(group.counter("checkpoint")).isEqualTo(2);
    assertThat(group.lease(10)).isEmpty();
  }

  @Test
  void listHasPages() {
    RestGroup group = group(Map.of());
    group.publish("e1", "e2", "e3");
    List.of("e1", "e2", "e3").forEach(id -> fail(group, id, "BAD"));

    JsonNode first = group.deadLetters("limit=2").expect(200).json();
    JsonNode second =
        group.deadLetters("limit=2&cursor=" + first.path("nextCursor").asText()).expect(200).json();

    assertThat(first.path("hasMore").asBoolean()).isTrue();
    assertThat(first.findValuesAsText("eventId")).containsExactly("e1", "e2");
    assertThat(second.path("hasMore").asBoolean(true)).isFalse();
    assertThat(second.findValuesAsText("eventId")).containsExactly("e3");
  }

  @Test
  void redrivenEventIsDeliveredToItsGroupOnly() {
    RestGroup group = group(Map.of());
    RestGroup other = group(Map.of());
    group.publish("e1", "e2");
    fail(group, "e1", "BAD");
    assertThat(other.consume(10)).containsExactly("e1", "e2");
    assertThat(positions(other)).isEmpty();
    assertThat(group.consume(10)).containsExactly("e2");

    requireCount(group.redrive(Map.of("positions", List.of(1))), "redriven", 1, false);

    Delivery again = group.take();
    assertThat(again.eventId()).isEqualTo("e1");
    assertThat(again.attempt()).isEqualTo(1);
    assertThat(other.lease(10)).isEmpty();
    assertThat(group.result("ack", again)).isEqualTo("ACKED");
    assertThat(positions(group)).isEmpty();
    assertThat(group.counter("deadLetters")).isZero();
    assertThat(group.counter("checkpoint")).isEqualTo(2);
  }

  @Test
  void redrivenEventThatFailsAgainIsADeadLetterAgain() {
    RestGroup group = group(Map.of());
    group.publish("e1");
    fail(group, "e1", "BAD");
    group.redrive(Map.of("positions", List.of(1))).expect(200);

    fail(group, "e1", "WORSE");

    JsonNode letters = group.deadLetters("").expect(200).json().path("deadLetters");
    assertThat(letters.findValuesAsText("reason")).containsExactly("WORSE");
    assertThat(letters.findValuesAsText("redriven")).containsExactly("false");
    assertThat(group.counter("deadLetters")).isEqualTo(1);
  }

  @ParameterizedTest
  @ValueSource(strings = {"redriven", "discarded"})
  void deadLettersAreSelectedByTheirReason(String field) {
    RestGroup group = group(Map.of());
    group.publish("e1", "e2", "e3", "e4");
    fail(group, "e1", "NO_STOCK");
    fail(group, "e2", "BAD");
    fail(group, "e3", "NO_STOCK");
    fail(group, "e4", "NO_STOCK");
    Map<String, Object> request = Map.of("reason", "NO_STOCK", "max", 2);
    boolean redrive = field.equals("redriven");

    requireCount(redrive ? group.redrive(request) : group.discard(request), field, 2, true);
    List<String> first = consumeAll(group);
    requireCount(redrive ? group.redrive(request) : group.discard(request), field, 1, false);
    List<String> second = consumeAll(group);

    assertThat(positions(group)).containsExactly(2);
    assertThat(first).isEqualTo(redrive ? List.of("e1", "e3") : List.of());
    assertThat(second).isEqualTo(redrive ? List.of("e4") : List.of());
  }

  /** Acknowledges all available events. Each is alone on its page, because it has one attempt. */
  private static List<String> consumeAll(RestGroup group) {
    List<String> all = new ArrayList<>();
    for (List<String> page = group.consume(10); !page.isEmpty(); page = group.consume(10)) {
      all.addAll(page);
    }
    return all;
  }

  @ParameterizedTest
  @ValueSource(strings = {"redrive", "discard"})
  void invalidSelectionIsRefused(String route) {
    RestGroup group = group(Map.of());
    group.publish("e1");
    fail(group, "e1", "BAD");

    for (Map<String, ?> fields :
        List.<Map<String, ?>>of(
            Map.of(),
            Map.of("positions", List.of(0)),
            Map.of("positions", List.of(1), "reason", "BAD"),
            Map.of("reason", "B A D", "max", 1),
            Map.of("reason", "BAD", "max", 0),
            Map.of("reason", "BAD", "max", 1_001))) {
      Refusals.require(
          group.caller().post(group.path() + "/dead-letters/" + route, fields),
          400,
          "VALIDATION_FAILED");
    }

    assertThat(positions(group)).containsExactly(1);
  }

  @Test
  void deadLetterOutlivesAPurgeOfItsEvent() {
    RestGroup group = group(Map.of());
    group.publish("e1", "e2");
    fail(group, "e1", "BAD");
    assertThat(group.consume(10)).containsExactly("e2");

    topic.purge(2).expect(200);
    TopicRows.deleteRowsOfRemovedEvents();

    group.redrive(Map.of("positions", List.of(1))).expect(200);
    JsonNode delivery = group.receive(Map.of()).expect(200).json().path("deliveries").path(0);
    assertThat(delivery.path("payload")).hasToString("{\"of\":\"e1\"}");
    assertThat(group.result("ack", Delivery.of(delivery))).isEqualTo("ACKED");
  }

  @ParameterizedTest
  @ValueSource(strings = {"redrive", "discard"})
  void groupPausesUntilItsDeadLetterIsRedrivenOrDiscarded(String route) {
    RestGroup group = group(Map.of("parkedHead", "PAUSE"));
    group.publish("e1", "e2");
    fail(group, "e1", "BAD");

    assertThat(group.isPaused()).isTrue();
    assertThat(group.counter("checkpoint")).isZero();
    Refusals.require(group.receive(Map.of()), 409, "DISPATCH_PAUSED");
    Refusals.require(group.resume(), 409, "CONFLICT");

    Map<String, ?> first = Map.of("positions", List.of(1));
    (route.equals("redrive") ? group.redrive(first) : group.discard(first)).expect(200);
    group.resume().expect(200);

    assertThat(consumeAll(group))
        .isEqualTo(route.equals("redrive") ? List.of("e1", "e2") : List.of("e2"));
    assertThat(group.counter("checkpoint")).isEqualTo(2);
  }

  @Test
  void groupPausesWhenItHasNoRoomForAnotherDeadLetter() {
    RestGroup group = group(Map.of("maxDeadLetters", 2));
    group.publish("e1", "e2", "e3", "e4");
    fail(group, "e1", "BAD");
    fail(group, "e2", "BAD");
    assertThat(group.isPaused()).isFalse();
    assertThat(group.counter("checkpoint")).isEqualTo(2);

    fail(group, "e3", "BAD");

    assertThat(group.isPaused()).isTrue();
    assertThat(group.counter("checkpoint")).isEqualTo(2);
    assertThat(positions(group)).containsExactly(1, 2, 3);
    Refusals.require(group.resume(), 409, "CONFLICT");
    requireCount(group.discard(Map.of("positions", List.of(1, 2, 3))), "discarded", 3, false);
    group.resume().expect(200);
    assertThat(group.consume(10)).containsExactly("e4");
  }

  @Test
  void eachRouteNeedsItsGrant() {
    RestGroup group = group(Map.of());
    group.publish("e1");
    fail(group, "e1", "BAD");
    RestGroup read = group.as(domain.principal(domain.grant("deadletter:read", group.resource())));
    RestGroup redriven =
        group.as(domain.principal(domain.grant("deadletter:redrive", group.resource())));
    Map<String, ?> first = Map.of("positions", List.of(1));

    assertThat(positions(read)).containsExactly(1);
    Refusals.require(read.redrive(first), 403, "FORBIDDEN");
    Refusals.require(read.discard(first), 403, "FORBIDDEN");
    Refusals.require(redriven.deadLetters(""), 403, "FORBIDDEN");
    redriven.redrive(first).expect(200);
  }
}
