package io.restante.test.move;

import static io.restante.test.jms.Application.patiently;
import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.contract.OwnResources;
import io.restante.test.fixture.TestDomain;
import io.restante.test.group.RestGroup;
import io.restante.test.harness.Reply;
import io.restante.test.queue.RestQueue;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** A change that sends more messages along a route must show its caller no further content. */
@Tag("slow")
@ExtendWith(OwnResources.class)
record RouteGrantsIT(TestDomain domain, RestQueue source, RestQueue target) {
  @Test
  void operatorWhoReadsNoQueuePausesAndChangesAQueueWithRoutes(RestQueue next) {
    source.put(Map.of("expiryQueue", target.name(), "deadLetterQueue", "missing")).expect(200);
    target.put(Map.of("expiryQueue", source.name())).expect(200);
    forward(target, next);
    source.enqueue("dead").expect(201);
    source.parkAll();
    RestQueue operator = source.as(domain.principalWith("queue:manage", "deadletter:redrive"));

    post(operator, "/pause").expect(200);
    Map<String, ?> later = source.withVersion("dead", Map.of("notBefore", "2999-01-01T00:00:00Z"));
    operator.caller().post(source.path() + "/messages/dead/redrive", later).expect(200);
    RestQueue manager = source.as(domain.principalWith("queue:manage"));
    Map.of("maxAttempts", 1, "defaultTtlSeconds", 60, "maxMoves", 5, "expiryQueue", "")
        .forEach((name, value) -> manager.put(Map.of(name, value)).expect(200));

    assertThat(source.get().text("paused")).isEqualTo("true");
    manager.put(Map.of("deadLetterQueue", target.name())).expect(403);
  }

  @Test
  void furtherRoutesForwardsAndPushesAreFollowed(RestQueue next) {
    RestQueue last = RestQueue.in(TestDomain.newDomain(), Map.of());
    source.put(Map.of("expiryQueue", target.name())).expect(200);
    target.put(Map.of("deadLetterQueue", next.name())).expect(200);
    RestQueue readerOfLast =
        source.as(
            domain.principal(
                domain.grant("queue:manage", source.resource()),
                new TestDomain.Grant(last.domain(), "queue:read", last.resource())));
    RestQueue operator = source.as(domain.principalWith("queue:manage"));
    post(readerOfLast, "/pause").expect(200);

    forward(next, last);
    post(readerOfLast, "/pause").expect(403);
    post(operator, "/pause").expect(200);

    last.caller().put(last.path() + "/push", Map.of("url", "http://127.0.0.1:9/")).expect(201);
    post(operator, "/pause").expect(403);
    last.caller().delete(last.path() + "/push").expect(204);
  }

  @Test
  void managerCannotSendMessagesToADeadLetterQueueThatItReads() {
    source.put(Map.of("deadLetterQueue", target.name())).expect(200);
    RestQueue manager = manager();
    Map<String, ?> expireAll = Map.of("onExpiry", "PARK", "defaultTtlSeconds", 1);

    assertThat(manager.put(expireAll).expect(403).text()).contains("queue:consume", target.name());
    Map.of("maxAttempts", 1, "maxLeaseSeconds", 1, "retryBaseMillis", 0)
        .forEach((name, value) -> manager.put(Map.of(name, value)).expect(403));

    assertThat(source.get().text("onExpiry")).isEqualTo("DELETE");
    manager
        .put(Map.of("maxAttempts", 9, "defaultTtlSeconds", 1, "deadLetterQueue", target.name()))
        .expect(200);
    post(manager, "/pause").expect(200);
    source.as(domain.principalWith("queue:manage", "queue:read")).put(expireAll).expect(200);
    trusted().put(Map.of("maxAttempts", 2)).expect(200);
    manager.put(Map.of("deadLetterQueue", "", "maxAttempts", 1)).expect(200);
  }

  @Test
  void managerCannotHoldMessagesBackUntilTheyExpire(RestQueue next) {
    source.put(Map.of("expiryQueue", target.name(), "defaultTtlSeconds", 600)).expect(200);
    source.enqueue("dead").expect(201);
    source.parkAll();
    RestQueue manager = manager();
    String forward = source.path() + "/forward";
    forward(source, next);

    post(manager, "/pause").expect(403);
    manager.caller().delete(forward).expect(403);
    manager
        .caller()
        .post(
            source.path() + "/messages/dead/redrive",
            source.withVersion("dead", Map.of("notBefore", "2999-01-01T00:00:00Z")))
        .expect(403);
    Map.of(
            "defaultTtlSeconds",
            1,
            "maxLeasesPerSecond",
            0.001,
            "maxInFlightMessages",
            1,
            "maxInFlightPerKey",
            1)
        .forEach((name, value) -> manager.put(Map.of(name, value)).expect(403));

    assertThat(source.get().text("paused")).isEqualTo("false");
    manager.put(Map.of("defaultTtlSeconds", 0, "maxStoredMessages", 10)).expect(200);
    post(trusted(), "/pause").expect(200);
    post(manager, "/resume").expect(200);
    source.caller().delete(forward).expect(204);
  }

  @Test
  void removalOfTheExpiryQueueShowsAConsumerNoDeadLetters() {
    source
        .put(
            Map.of(
                "expiryQueue", "missing", "deadLetterQueue", target.name(), "defaultTtlSeconds", 1))
        .expect(200);
    source.enqueue("late").expect(201);
    patiently().until(() -> source.counter("deadLetterMessages") == 1);
    Map<String, ?> removal = Map.of("expiryQueue", "", "onExpiry", "DELETE");

    manager().put(removal).expect(403);

    assertThat(trusted().put(removal).expect(403).text()).contains("deadletter:redrive");
    source.put(removal).expect(200);
  }

  @Test
  void managerCannotDeleteThePushThatKeepsMessagesFromExpiring() {
    source.put(Map.of("expiryQueue", target.name())).expect(200);
    String push = source.path() + "/push";
    source.caller().put(push, Map.of("url", "http://127.0.0.1:9/")).expect(201);

    assertThat(manager().caller().delete(push).expect(403).text()).contains(target.name());
    trusted().caller().delete(push).expect(204);
  }

  @Test
  void removalOfAProtectionOpensNoRouteToAQueueThatTheCallerReads() {
    source.put(Map.of("deadLetterQueue", target.name())).expect(200);
    RestQueue manager =
        source.as(
            domain.principal(
                domain.grant("queue:manage", source.resource()),
                domain.grant("protected:read", source.resource()),
                domain.grant("queue:read", target.resource())));
    manager.put(Map.of("protected", Map.of("fields", List.of("/card")))).expect(200);

    assertThat(manager.put(Map.of("protected", Map.of("fields", List.of()))).expect(403).text())
        .contains(target.name());
  }

  @Test
  void managerOfAGroupCannotSendProtectedPartsToAQueueWhereItReadsThem(RestGroup group) {
    group.put(Map.of("deadLetterQueue", target.name())).expect(200);
    group.publish("done");
    group.result("ack", group.take());
    RestGroup manager =
        group.as(
            domain.principal(
                domain.grant("group:manage", "*"),
                domain.grant("topic:read", "*"),
                domain.grant("queue:read", target.resource()),
                domain.grant("protected:read", target.resource())));
    manager.put(Map.of("maxAttempts", 2)).expect(200);
    group.topic().put(Map.of("protected", Map.of("fields", List.of("/card")))).expect(200);

    assertThat(manager.put(Map.of("maxAttempts", 1)).expect(403).text()).contains("protected:read");
    manager.replay(Map.of("positions", List.of(1))).expect(403);
    manager.seek("BEGINNING").expect(403);

    manager.put(Map.of("maxAttempts", 99)).expect(200);
    manager.seek("END").expect(200);
    group
        .as(domain.principalWith("group:manage", "topic:read", "queue:read"))
        .seek("BEGINNING")
        .expect(200);
  }

  private static void forward(RestQueue from, RestQueue to) {
    from.caller()
        .put(from.path() + "/forward", Map.of("domain", to.domain(), "queue", to.name()))
        .expect(201);
  }

  private RestQueue manager() {
    return source.as(
        domain.principal(
            domain.grant("queue:manage", source.resource()),
            domain.grant("transfer:operate", source.resource()),
            domain.grant("deadletter:redrive", source.resource()),
            domain.grant("queue:consume", target.resource())));
  }

  private RestQueue trusted() {
    return source.as(domain.principalWith("queue:manage", "queue:consume", "queue:enqueue"));
  }

  private static Reply post(RestQueue queue, String action) {
    return queue.caller().send("POST", queue.path() + action, null);
  }
}
