package io.restante.test.move;

import static io.restante.test.jms.Application.patiently;
import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.commit.Steps;
import io.restante.test.contract.OwnResources;
import io.restante.test.fixture.RestResource;
import io.restante.test.fixture.TestDomain;
import io.restante.test.fixture.TestPrincipal;
import io.restante.test.group.RestGroup;
import io.restante.test.queue.RestQueue;
import io.restante.test.subqueue.Sends;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Dead letters are moved to the queue that their source names. */
@Tag("slow")
@ExtendWith(OwnResources.class)
record DeadLetterQueuesIT(TestDomain domain, RestQueue source, RestQueue target) {
  @Test
  void copySaysWhereItCameFromAndIsNeverMovedAgain() {
    route(source, target);
    route(target, source);
    source
        .enqueue(
            "m",
            Map.of(
                "replaceKey",
                "k",
                "priority",
                7,
                "expiresAt",
                "2999-01-01T00:00:00Z",
                "headers",
                Map.of("a", "b")))
        .expect(201);
    source.result(
        "nack", source.take(), Map.of("final", true, "reason", "NO_STOCK", "detail", "Lämpchen"));

    RestQueue.Given copy = target.take(Map.of("waitSeconds", 20));

    assertThat(copy.payload().path("of").asText()).isEqualTo("m");
    assertThat(headers(copy.id()))
        .containsAllEntriesOf(
            Map.of(
                "a",
                "b",
                "restanteSource",
                source.resource(),
                "restanteSourceId",
                "m",
                "restanteReason",
                "NO_STOCK",
                "restanteDetail",
                "Lämpchen"));
    assertThat(target.inspect(copy.id()).text())
        .contains("\"priority\":7")
        .doesNotContain("replaceKey", "expiresAt");
    assertThat(source.inspect("m").text("reason")).isEqualTo("MOVED");

    target.result("nack", copy, Map.of("final", true));
    park(target, "own");
    awaitStored(source, 1);
    assertThat(target.state(copy.id())).isEqualTo("DEAD_LETTERED");
  }

  @Test
  void deadLettersWaitForAMissingOrFullTargetAndDoNotHoldUpExpiredOnes() {
    source
        .put(
            Map.of(
                "deadLetterQueue",
                "later",
                "expiryQueue",
                target.name(),
                "maxDeadLetterMessages",
                2))
        .expect(200);
    park(source, "1", "2", "3");
    awaitFinding(source, "NOT_FOUND");
    source.put(Map.of("defaultTtlSeconds", 1)).expect(200);
    source.enqueue("late").expect(201);
    assertThat(headers(target.take(Map.of("waitSeconds", 20)).id()))
        .containsEntry("restanteReason", "EXPIRED");

    RestQueue later = RestQueue.named(domain, "later");
    later.put(Map.of("maxStoredMessages", 1, "ordering", "STRICT_PER_KEY")).expect(201);
    awaitFinding(source, "RESOURCE_EXHAUSTED");
    later.put(Map.of("maxStoredMessages", 3)).expect(200);

    awaitFinding(source, "");
    assertThat(later.drain()).hasSize(3);
    assertThat(source.counter("storedMessages")).isZero();
    assertThat(Steps.faults(source)).isEmpty();
  }

  @Test
  void tooLargeMessagesStayWithAFindingAndOthersPassThem() {
    target.put(Map.of("payloadLimitBytes", 1_000)).expect(200);
    Sends.all(source, "m", 250, i -> Map.of("payload", "x".repeat(i < 120 ? 1_000 : 1)));
    source.parkAll();
    route(source, target);

    awaitStored(target, 130);
    assertThat(awaitFinding(source, "VALIDATION_FAILED"))
        .contains(target.name(), "payloadLimitBytes");

    target.put(Map.of("payloadLimitBytes", 2_000)).expect(200);
    awaitStored(target, 250);
    awaitFinding(source, "");
  }

  @Test
  void messageWithAllHeadersIsMovedWhole() {
    Map<String, String> all =
        IntStream.range(0, 32).boxed().collect(Collectors.toMap(i -> "z" + i, i -> "v"));
    route(source, target);
    source.enqueue("m", Map.of("headers", all)).expect(201);
    source.parkAll();

    RestQueue.Given copy =
        target.take(Map.of("waitSeconds", 20, "selector", "restanteSourceId = 'm'"));

    assertThat(headers(copy.id())).containsAllEntriesOf(all).containsEntry("restanteSourceId", "m");
    assertThat(copy.payload().path("of").asText()).isEqualTo("m");
  }

  @Test
  void eachMoveNeedsTheGrantsOfThePrincipalThatMadeTheSetting() {
    TestPrincipal setter = domain.principalWith("queue:manage", "queue:consume", "queue:enqueue");
    route(source.as(setter), target);
    domain.replaceGrants(setter, domain.grant("queue:consume", "*"));
    source.put(Map.of("maxAttempts", 3)).expect(200);
    park(source, "m");

    assertThat(awaitFinding(source, "FORBIDDEN")).contains("queue:enqueue");
    assertThat(
            source
                .as(domain.principalWith("queue:manage", "queue:consume", "queue:enqueue"))
                .put(Map.of("deadLetterQueue", "mine"))
                .expect(403)
                .text())
        .contains("deadletter:redrive");
    assertThat(source.as(domain.sender()).finding("NOT_MOVED")).isEmpty();

    route(source, target);
    awaitStored(target, 1);
  }

  @Test
  void protectedPartsGoOnlyToAQueueThatProtectsThem() {
    Map<String, ?> card = Map.of("protected", Map.of("fields", List.of("/card")));
    RestQueue trusted =
        source.as(domain.principalWith("admin", "protected:read", "protected:write"));
    route(trusted, target);
    source.put(card).expect(200);
    trusted.enqueue("m", Map.of("payload", Map.of("card", "secret"))).expect(201);
    trusted.result("nack", trusted.take(), Map.of("final", true, "detail", "secret"));

    assertThat(awaitFinding(source, "CONFLICT")).contains("does not protect");
    trusted.put(Map.of("expiryQueue", target.name())).expect(409);
    target.put(card).expect(200);

    String id = target.take(Map.of("waitSeconds", 20)).id();
    assertThat(target.payload(id).expect(200).text()).doesNotContain("secret");
    assertThat(target.as(trusted.caller()).payload(id).text()).contains("secret");
  }

  @Test
  void groupContinuesAfterMoreDeadLettersThanItsLimit(RestGroup group) {
    group
        .put(Map.of("deadLetterQueue", target.name(), "maxAttempts", 1, "maxDeadLetters", 1))
        .expect(200);
    group.publish("1", "2", "3", "4");
    group.settle("nack", group.lease(3).toArray(RestGroup.Delivery[]::new)).expect(200);

    awaitStored(target, 3);

    assertThat(headers(target.take().id()))
        .containsEntry("restanteSource", group.resource())
        .containsEntry("restanteSourceId", "1")
        .containsKey("amqp.subject");
    assertThat(group.counter("deadLetters")).isZero();
    assertThat(group.check()).isEmpty();
    target.delete(true).expect(204);
    group.result("nack", group.take());
    awaitFinding(group, "NOT_FOUND");
    group.put(Map.of("deadLetterQueue", "")).expect(200);
    assertThat(group.finding("NOT_MOVED")).isEmpty();
  }

  @Test
  void moveDoesNotEndThePauseOfAnAdministrator(RestGroup group) {
    group
        .put(Map.of("deadLetterQueue", "later", "maxAttempts", 1, "maxDeadLetters", 1))
        .expect(200);
    group.publish("1", "2");
    group.settle("nack", group.lease(2).toArray(RestGroup.Delivery[]::new)).expect(200);
    group.pause().expect(200);

    group.put(Map.of("deadLetterQueue", target.name())).expect(200);

    awaitStored(target, 2);
    assertThat(group.isPaused()).isTrue();
  }

  private static void route(RestQueue from, RestQueue to) {
    from.put(Map.of("deadLetterQueue", to.name())).expect(200);
  }

  private static void park(RestQueue queue, String... ids) {
    queue.enqueueAll(List.of(ids));
    queue.parkAll();
  }

  private static void awaitStored(RestQueue queue, long messages) {
    patiently()
        .untilAsserted(() -> assertThat(queue.counter("storedMessages")).isEqualTo(messages));
  }

  /** Waits for a code, or for no finding if it is empty. Returns the detail. */
  private static String awaitFinding(RestResource<?> resource, String code) {
    return patiently()
        .until(
            () -> resource.finding("NOT_MOVED"), found -> found.path("code").asText().equals(code))
        .path("detail")
        .asText();
  }

  private Map<String, String> headers(String id) {
    return target.payload(id).expect(200).json().path("headers").properties().stream()
        .collect(Collectors.toMap(Map.Entry::getKey, header -> header.getValue().asText()));
  }
}
