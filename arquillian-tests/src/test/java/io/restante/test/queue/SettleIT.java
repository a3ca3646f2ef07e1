package io.restante.test.queue;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.fixture.TestDomain;
import io.restante.test.fixture.TestPrincipal;
import io.restante.test.queue.RestQueue.Given;
import io.restante.test.request.Refusals;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The REST routes that settle deliveries: the last attempt, and grants. */
class SettleIT {

  private static TestDomain domain;

  private RestQueue queue;

  @BeforeAll
  static void makeDomain() {
    domain = TestDomain.newDomain();
  }

  @BeforeEach
  void makeQueue() {
    queue = RestQueue.in(domain, Map.of("maxAttempts", 2, "retryBaseMillis", 1));
  }

  @Test
  void messageIsParkedAfterItsLastAttemptFails() {
    queue.enqueue("m1").expect(201);
    assertThat(queue.result("nack", queue.take())).isEqualTo("SCHEDULED");
    Given last = queue.take(Map.of("waitSeconds", 25));

    assertThat(
            RestQueue.results(
                queue.settle("nack", List.of(last.token()), Map.of("reason", "NO_STOCK"))))
        .containsExactly("DEAD_LETTERED");
    assertThat(queue.counter("deadLetterMessages")).isEqualTo(1);
    assertThat(queue.counter("storedMessages")).isEqualTo(1);
  }

  @Test
  void everyRouteNeedsItsGrant() {
    queue.enqueue("m1").expect(201);
    Given held = queue.take();
    String resource = "queues/" + queue.name();
    TestPrincipal producer = domain.principal(domain.grant("queue:enqueue", resource));
    TestPrincipal consumer = domain.principal(domain.grant("queue:consume", resource));
    TestPrincipal stranger = domain.principal(domain.grant("queue:consume", "queues/other"));

    queue.as(producer).enqueue("m2").expect(201);
    Refusals.require(queue.as(producer).receive(), 403, "FORBIDDEN");
    Refusals.require(queue.as(producer).settle("ack", held), 403, "FORBIDDEN");
    Refusals.require(queue.as(producer).get(), 403, "FORBIDDEN");
    Refusals.require(queue.as(producer).put(Map.of()), 403, "FORBIDDEN");
    Refusals.require(queue.as(consumer).enqueue("m3"), 403, "FORBIDDEN");
    assertThat(queue.as(consumer).take().messageId()).isEqualTo("m2");
    Refusals.require(queue.as(stranger).receive(), 404, "NOT_FOUND");
    Refusals.require(queue.as(stranger).enqueue("m3"), 404, "NOT_FOUND");
    Refusals.require(queue.as(stranger).put(Map.of()), 404, "NOT_FOUND");
    Refusals.require(
        RestQueue.named(domain, "no.such.queue").as(consumer).receive(), 404, "NOT_FOUND");
    Refusals.require(RestQueue.named(domain, "no.such.queue").receive(), 404, "NOT_FOUND");
  }
}
