package io.restante.test.group;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.restante.test.contract.OwnResources;
import io.restante.test.fixture.TestDomain;
import io.restante.test.group.RestGroup.Delivery;
import io.restante.test.harness.Metrics;
import io.restante.test.harness.RawHttp;
import io.restante.test.harness.Reply;
import io.restante.test.harness.TestServer;
import io.restante.test.harness.Together;
import io.restante.test.request.Refusals;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The REST route that leases events to the consumers of a group. */
@ExtendWith(OwnResources.class)
record GroupReceiveIT(TestDomain domain, RestGroup group) {

  private static final List<String> LEASE = List.of("attempt", "fence", "leaseUntil", "token");

  @AfterEach
  void resetClock() {
    TestServer.resetClock();
  }

  @Test
  void newEventsAreDeliveredInTheOrderOfTheirPositions() {
    group.publish("e1", "e2", "e3", "e4");

    assertThat(group.lease(3)).extracting(Delivery::position).containsExactly(1L, 2L, 3L);
    assertThat(RestGroup.ids(group.lease(100))).containsExactly("e4");
    assertThat(group.lease(100)).isEmpty();
  }

  @Test
  void deliveryHasAllFieldsOfTheEventAndOfItsLease() {
    group
        .topic()
        .publish(
            "e1",
            Map.of(
                "type", "order.placed",
                "key", "customer-4",
                "headers", Map.of("region", "eu"),
                "schemaVersion", 3,
                "occurredAt", "2026-11-30T11:59:00.000Z",
                "correlationId", "cart-9",
                "causationId", "click-1"))
        .expect(201);
    Instant before = TestServer.now();

    Reply reply = group.receive(Map.of("leaseSeconds", 60)).expect(200);

    ObjectNode delivery = (ObjectNode) reply.json().path("deliveries").get(0);
    assertThat(delivery.path("attempt").asInt()).isEqualTo(1);
    assertThat(delivery.path("fence").asLong()).isPositive();
    assertThat(delivery.path("token").asText()).isNotBlank();
    assertThat(Instant.parse(delivery.path("leaseUntil").asText()))
        .isBetween(before.plusSeconds(59), TestServer.now().plusSeconds(61));
    assertThat(delivery.remove(LEASE)).isEqualTo(group.topic().read(1).expect(200).json());
  }

  @Test
  void eachGroupReceivesEveryEvent() {
    RestGroup other = RestGroup.of(group.topic(), Map.of());
    group.publish("e1", "e2", "e3");

    assertThat(group.consume(2)).containsExactly("e1", "e2");
    assertThat(other.consume(3)).containsExactly("e1", "e2", "e3");
    assertThat(group.consume(3)).containsExactly("e3");

    assertThat(group.counter("checkpoint")).isEqualTo(3);
    assertThat(other.counter("checkpoint")).isEqualTo(3);
  }

  @Test
  void competingConsumersReceiveEachEventOnce() {
    List<String> ids = IntStream.range(0, 60).mapToObj(i -> "e" + i).toList();
    group.topic().publishAll(ids);
    String resource = group.resource();

    List<List<String>> received =
        Together.call(
            4,
            consumer -> {
              RestGroup own = group.as(domain.principal(domain.grant("group:consume", resource)));
              List<String> mine = new ArrayList<>();
              List<String> page = own.consume(7);
              while (!page.isEmpty()) {
                mine.addAll(page);
                page = own.consume(7);
              }
              return mine;
            });

    assertThat(received.stream().flatMap(List::stream)).containsExactlyInAnyOrderElementsOf(ids);
    assertThat(group.counter("checkpoint")).isEqualTo(60);
  }

  @Test
  void eventsThatAreAvailableAgainComeBeforeNewOnes() {
    group.publish("e1", "e2", "e3", "e4", "e5");
    List<Delivery> leased = group.lease(3);
    assertThat(group.result("release", leased.get(2))).isEqualTo("READY");
    assertThat(group.result("release", leased.get(1))).isEqualTo("READY");

    assertThat(RestGroup.ids(group.lease(3))).containsExactly("e2", "e3", "e4");
    assertThat(RestGroup.ids(group.lease(3))).containsExactly("e5");
  }

  @Test
  void eventIsDeliveredAgainAfterItsLeaseHasExpired() {
    group.publish("e1", "e2");
    Delivery first = group.take(Map.of("leaseSeconds", 10));
    group.take(Map.of("leaseSeconds", 300));
    assertThat(group.lease(10)).isEmpty();
    TestServer.advanceClock(Duration.ofSeconds(11));

    Delivery second = group.take(Map.of("maxEvents", 10));

    assertThat(second.eventId()).isEqualTo("e1");
    assertThat(second.attempt()).isEqualTo(2);
    assertThat(second.fence()).isGreaterThan(first.fence());
  }

  @Test
  void eventThatIsDeliveredForItsLastAttemptIsAloneOnItsPage() {
    group.put(Map.of("maxAttempts", 2)).expect(200);
    group.publish("e1", "e2", "e3");
    assertThat(group.receive(Map.of("maxEvents", 2, "leaseSeconds", 1)).status()).isEqualTo(200);
    TestServer.advanceClock(Duration.ofSeconds(2));

    assertThat(RestGroup.ids(group.lease(10))).containsExactly("e1");
    assertThat(RestGroup.ids(group.lease(10))).containsExactly("e2");
    assertThat(RestGroup.ids(group.lease(10))).containsExactly("e3");
  }

  @Test
  void pageHasAtMostMaxBytes() {
    for (int i = 0; i < 3; i++) {
      group.topic().publishBytes("e" + i, 1_000).expect(201);
    }

    assertThat(RestGroup.deliveries(group.receive(Map.of("maxEvents", 10, "maxBytes", 999))))
        .isEmpty();
    assertThat(RestGroup.deliveries(group.receive(Map.of("maxEvents", 10, "maxBytes", 2_999))))
        .extracting(Delivery::position)
        .containsExactly(1L, 2L);
    assertThat(group.take().position()).isEqualTo(3);
  }

  @Test
  void waitingConsumerReceivesAnEventAsSoonAsItIsPublished() throws Exception {
    group.publish("e1");
    CompletableFuture<Reply> waiting = group.ackAndWait(group.take());
    assertThat(waiting).isNotDone();

    long published = System.nanoTime();
    group.publish("e2");

    Reply reply = waiting.get(25, TimeUnit.SECONDS);
    assertThat(Duration.ofNanos(System.nanoTime() - published)).isLessThan(Duration.ofSeconds(15));
    assertThat(RestGroup.acks(reply)).containsExactly("ACKED");
    assertThat(RestGroup.ids(RestGroup.deliveries(reply))).containsExactly("e2");
  }

  /** The leases last longer than the consumer waits, so it must be notified. */
  @ParameterizedTest
  @ValueSource(strings = {"release", "nack"})
  void waitingConsumerReceivesAnEventThatAnotherOneReturns(String how) throws Exception {
    group.publish("e1", "e2");
    List<Delivery> leased =
        RestGroup.deliveries(group.receive(Map.of("maxEvents", 2, "leaseSeconds", 120)));
    CompletableFuture<Reply> waiting = group.ackAndWait(leased.get(1));

    group.settle(how, leased.get(0)).expect(200);

    assertThat(RestGroup.ids(RestGroup.deliveries(waiting.get(25, TimeUnit.SECONDS))))
        .containsExactly("e1");
  }

  @Test
  @Tag("slow")
  void consumerThatWaitsBeforeALargeEventSendsNoStatements() {
    group.publish("e1");
    double before = Metrics.ofPipeline("group", "batch_requests_count");

    assertThat(RestGroup.deliveries(group.receive(Map.of("maxBytes", 1, "waitSeconds", 2))))
        .isEmpty();

    assertThat(Metrics.ofPipeline("group", "batch_requests_count") - before).isLessThan(100);
  }

  /** The acknowledgement shows that the request has arrived before the client disconnects. */
  @Test
  void noEventIsLeasedToAConsumerThatHasDisconnected() {
    group.publish("e1");
    String body = "{\"ack\":[\"%s\"],\"waitSeconds\":25,\"leaseSeconds\":300}";
    String request = request(body.formatted(group.take().token()));
    try (RawHttp connection = RawHttp.connect(TestServer.baseUri())) {
      connection.send(request);
      await().atMost(Duration.ofSeconds(20)).until(() -> group.counter("unfinished") == 0);
    }

    group.publish("e2");

    assertThat(group.take(Map.of("waitSeconds", 25)).attempt()).isEqualTo(1);
  }

  private String request(String body) {
    return """
        POST /restante/v1%s/receive HTTP/1.1
        Host: localhost
        Authorization: Bearer %s
        Content-Type: application/json
        Content-Length: %d

        """
            .formatted(group.path(), TestServer.adminToken(), body.length())
            .replace("\n", "\r\n")
        + body;
  }

  @Test
  void groupsOfAPausedTopicDeliverNothing() {
    group.publish("e1");
    group.topic().pause().expect(200);

    Refusals.require(group.receive(Map.of()), 409, "DISPATCH_PAUSED");

    group.topic().resume().expect(200);
    assertThat(group.take().attempt()).isEqualTo(1);
  }

  @Test
  void repeatedRequestIdReturnsTheSameAnswerUntilItsEventsAreSettled() {
    group.publish("e1", "e2", "e3", "e4");
    Map<String, Object> request = new HashMap<>(Map.of("requestId", "r1", "maxEvents", 2));
    request.put("ack", List.of(group.take().token()));

    Reply first = group.receive(request);
    Reply second = group.receive(request);

    List<Delivery> deliveries = RestGroup.deliveries(second);
    assertThat(RestGroup.ids(deliveries)).containsExactly("e2", "e3");
    assertThat(deliveries)
        .extracting(Delivery::fence)
        .isEqualTo(RestGroup.deliveries(first).stream().map(Delivery::fence).toList());
    assertThat(RestGroup.acks(first)).containsExactly("ACKED");
    assertThat(RestGroup.acks(second)).containsExactly("ACKED");
    Refusals.require(group.receive(Map.of("requestId", "r1", "maxEvents", 3)), 409, "CONFLICT");
    assertThat(group.result("ack", deliveries.get(0))).isEqualTo("ACKED");
    assertThat(group.receive(request).expect(409).code()).isEqualTo("STALE_LEASE");
    assertThat(group.take().eventId()).isEqualTo("e4");
  }
}
