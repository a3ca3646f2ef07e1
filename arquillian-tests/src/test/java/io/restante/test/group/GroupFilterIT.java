package io.restante.test.group;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.restante.test.contract.OwnResources;
import io.restante.test.group.RestGroup.Delivery;
import io.restante.test.harness.Reply;
import io.restante.test.harness.Soak;
import io.restante.test.request.Refusals;
import io.restante.test.topic.RestTopic;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Filters of groups by type and key, and how they are changed. */
@ExtendWith(OwnResources.class)
record GroupFilterIT(RestTopic topic) {

  /** With {@code -Psoak}, more excluded events than one receive examines. */
  private static final int MANY = Soak.size(700, 10_500);

  private static final Duration SOON = Duration.ofSeconds(30);
  private static final Map<String, List<String>> PAID = types("order.paid");
  private static final Map<String, List<String>> PLACED = types("order.placed");

  private static Map<String, List<String>> types(String... types) {
    return Map.of("types", List.of(types));
  }

  private static Map<String, List<String>> keys(String... keys) {
    return Map.of("keys", List.of(keys));
  }

  private static Map<String, List<String>> manyKeys(int count) {
    return keys(IntStream.range(0, count).mapToObj(i -> "k" + i).toArray(String[]::new));
  }

  private RestGroup filtered(Map<String, List<String>> filter) {
    return RestGroup.of(topic, Map.of("filter", filter));
  }

  private void publish(String eventId, String type) {
    topic.publish(eventId, Map.of("type", type)).expect(201);
  }

  static Stream<Arguments> filters() {
    return Stream.of(
        Arguments.of(Map.of(), List.of("e1", "e2", "e3", "e4", "e5")),
        Arguments.of(types("order.paid"), List.of("e2", "e4")),
        Arguments.of(types("order.*"), List.of("e1", "e2", "e4")),
        Arguments.of(types("order"), List.of("e3")),
        Arguments.of(types("none", "order.placed"), List.of("e1")),
        Arguments.of(keys("a"), List.of("e1")),
        Arguments.of(keys("a*"), List.of("e1", "e2", "e5")),
        Arguments.of(
            Map.of("types", List.of("order.*"), "keys", List.of("ab", "b")), List.of("e2")));
  }

  /** The fourth event has no key. */
  @ParameterizedTest
  @MethodSource("filters")
  void groupReceivesTheEventsThatMatchEveryPart(
      Map<String, List<String>> filter, List<String> expected) {
    topic.publish("e1", Map.of("type", "order.placed", "key", "a")).expect(201);
    topic.publish("e2", Map.of("type", "order.paid", "key", "ab")).expect(201);
    topic.publish("e3", Map.of("type", "order", "key", "b")).expect(201);
    topic.publish("e4", Map.of("type", "order.paid")).expect(201);
    topic.publish("e5", Map.of("type", "Order.paid", "key", "a.b")).expect(201);

    assertThat(filtered(filter).consume(100)).isEqualTo(expected);
  }

  @Test
  void excludedEventsDoNotHoldTheCheckpoint() {
    RestGroup group = filtered(PAID);
    publish("e1", "order.placed");
    publish("e2", "order.paid");
    publish("e3", "order.placed");

    Delivery leased = group.take();
    assertThat(group.counter("checkpoint")).isEqualTo(1);
    assertThat(group.result("ack", leased)).isEqualTo("ACKED");
    assertThat(group.lease(10)).isEmpty();

    await().atMost(SOON).until(() -> group.counter("checkpoint") == 3);
    assertThat(group.counter("issued")).isEqualTo(3);
    assertThat(group.get().json().path("lag").path("events").asLong(-1)).isZero();
  }

  @Test
  void receiveFindsAnEventBehindManyExcludedOnes() {
    RestGroup group = filtered(PAID);
    topic.publishAll(IntStream.range(0, MANY).mapToObj(i -> "e" + i).toList());
    publish("last", "order.paid");

    List<Delivery> found =
        await().atMost(SOON).until(() -> group.lease(10), page -> !page.isEmpty());

    assertThat(RestGroup.ids(found)).containsExactly("last");
    assertThat(group.counter("checkpoint")).isEqualTo(MANY);
  }

  @Test
  void waitingConsumerReceivesOnlyAnEventThatMatches() throws Exception {
    RestGroup group = filtered(PAID);
    publish("e1", "order.paid");
    CompletableFuture<Reply> waiting = group.ackAndWait(group.take());

    publish("e2", "order.placed");
    publish("e3", "order.paid");

    assertThat(RestGroup.ids(RestGroup.deliveries(waiting.get(25, TimeUnit.SECONDS))))
        .containsExactly("e3");
  }

  @Test
  void malformedFilterIsRefused() {
    RestGroup group = RestGroup.named(topic, "group");
    List<Object> malformed =
        List.of(
            "order.paid",
            Map.of("types", "order.paid"),
            Map.of("colours", List.of("red")),
            types("not a type"),
            manyKeys(129));

    assertThat(malformed)
        .allSatisfy(
            filter ->
                Refusals.require(group.put(Map.of("filter", filter)), 400, "VALIDATION_FAILED"));

    group.get().expect(404);
    group.put(Map.of("filter", manyKeys(128))).expect(201);
  }

  @Test
  void filterStaysIfARequestHasTheSameOneOrNone() {
    RestGroup group = filtered(PAID);

    group.put(Map.of("maxWindow", 7)).expect(200);
    group.put(Map.of("filter", PAID, "maxWindow", 8)).expect(200);

    JsonNode state = group.get().expect(200).json();
    assertThat(state.path("filter")).hasToString("{\"types\":[\"order.paid\"]}");
    assertThat(state.path("maxWindow").asInt()).isEqualTo(8);
    assertThat(state.path("generation").asInt()).isEqualTo(1);
    assertThat(state.path("paused").asBoolean(true)).isFalse();
  }

  /** All checks would refuse the first request. Each step removes the cause of the last refusal. */
  @Test
  void checksOfAnotherFilterAreMadeInTheDocumentedOrder() {
    RestGroup group = RestGroup.named(topic, "group");
    Map<String, Object> request = new HashMap<>();
    request.put("filter", PLACED);
    request.put("start", "BEGINNING");
    request.put("expectedGeneration", 2);
    publish("e1", "order.paid");
    publish("e2", "order.paid");

    Refusals.require(group.put(request), 400, "VALIDATION_FAILED");
    request.remove("start");
    Refusals.require(group.put(request), 404, "NOT_FOUND");
    group.put(Map.of("filter", PAID)).expect(201);
    topic.purge(Map.of("through", 1, "force", true)).expect(200);

    request.remove("expectedGeneration");
    requireRefused(group, request, 409, "CONFLICT");
    request.put("expectedGeneration", 2);
    requireRefused(group, request, 409, "REVISION_CONFLICT");
    request.put("expectedGeneration", 1);
    requireRefused(group, request, 409, "CONFLICT");
    group.pause().expect(200);
    requireRefused(group, request, 410, "HISTORY_UNAVAILABLE");
    group.seek("BEGINNING").expect(200);
    group.pause().expect(200);
    request.put("expectedGeneration", 2);
    assertThat(group.put(request).expect(200).json().path("generation").asInt()).isEqualTo(3);
  }

  private static void requireRefused(
      RestGroup group, Map<String, Object> request, int status, String code) {
    Refusals.require(group.put(request), status, code);
    JsonNode state = group.get().expect(200).json();
    assertThat(state.path("filter")).hasToString("{\"types\":[\"order.paid\"]}");
    assertThat(state.path("generation").asInt()).isEqualTo(1);
  }

  @Test
  void anotherFilterExaminesEveryEventAboveTheCheckpoint() {
    RestGroup group = filtered(PAID);
    publish("e1", "order.paid");
    publish("e2", "order.paid");
    publish("e3", "order.placed");
    publish("e4", "order.paid");
    List<Delivery> leased = group.lease(10);
    group.settle("ack", leased.get(0), leased.get(2)).expect(200);
    group.pause().expect(200);

    JsonNode changed =
        group.put(Map.of("filter", Map.of(), "expectedGeneration", 1)).expect(200).json();

    assertThat(changed.path("filter")).hasToString("{}");
    assertThat(changed.path("generation").asInt()).isEqualTo(2);
    assertThat(changed.path("checkpoint").asInt()).isEqualTo(1);
    assertThat(changed.path("issued").asInt()).isEqualTo(1);
    assertThat(changed.path("unfinished").asInt(-1)).isZero();
    assertThat(changed.path("paused").asBoolean()).isTrue();
    assertThat(group.result("ack", leased.get(1))).isEqualTo("TOKEN_INVALID");
    group.resume().expect(200);
    assertThat(group.consume(10)).containsExactly("e2", "e3", "e4");
  }
}
