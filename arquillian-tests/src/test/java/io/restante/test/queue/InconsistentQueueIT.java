package io.restante.test.queue;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.restante.test.contract.OwnResources;
import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.Metrics;
import io.restante.test.harness.RestClient;
import io.restante.test.request.Refusals;
import io.restante.test.start.Timers;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * The check and the repair of data that only queues have: the first messages of ordering keys, and
 * bodies in their own table. {@link QueueContractsIT} tests the counters.
 */
@ExtendWith(OwnResources.class)
record InconsistentQueueIT(TestDomain domain, RestQueue queue) {

  @AfterEach
  void requireConsistentQueue() {
    QueueBooks.requireRight(queue);
  }

  @Test
  void checkCountsConsistentQueues() {
    JsonNode part = check(Map.of("domain", domain.domain(), "queuePattern", "*"));

    assertThat(part.path("checked").asInt()).isEqualTo(1);
    assertThat(part.path("inconsistent")).isEmpty();
    assertThat(part.path("hasMore").asBoolean(true)).isFalse();
    assertThat(queue.get().json().path("inconsistent").asBoolean(true)).isFalse();
  }

  @Test
  void repairMakesTheFirstMessageOfAnOrderingKeyAvailable() {
    RestQueue strict = RestQueue.in(domain, Map.of("ordering", "STRICT_PER_KEY"));
    strict.enqueueOrdered("a1", "a").expect(201);
    strict.enqueueOrdered("a2", "a").expect(201);
    QueueRows.change(strict, "UPDATE queue_place SET place = 2, sequence = 2 WHERE queue_id = %d");

    assertThat(
            check(Map.of("queuePattern", strict.name()))
                .path("inconsistent")
                .get(0)
                .path("misplaced"))
        .hasToString("2");
    repair(strict);

    assertThat(strict.take(Map.of("maxMessages", 5)).messageId()).isEqualTo("a1");
    QueueBooks.requireRight(strict);
  }

  @Test
  void missingBodyIsReportedAndDoesNotStopTheQueue() {
    queue.enqueue("ready").expect(201);
    QueueRows.change(queue, "DELETE FROM queue_body WHERE queue_id = %d");

    JsonNode found = check(Map.of("queuePattern", queue.name())).path("inconsistent");

    assertThat(found.get(0).path("missingBodies").asInt()).isEqualTo(1);
    assertThat(found.get(0).has("inconsistentSince")).isFalse();
    queue.enqueue("next").expect(201);
    assertThat(queue.take().messageId()).isEqualTo("next");
    assertThat(queue.inspect("ready").text("reason")).isEqualTo("STORAGE_DAMAGED");
    queue.act("cancel", "ready").expect(200);
  }

  @Test
  @Tag("slow")
  void timerMarksInconsistentQueuesAndTheMetricCountsThem() {
    queue.enqueue("ready").expect(201);
    QueueRows.change(queue, "UPDATE queue_counter SET stored_messages = 9 WHERE queue_id = %d");

    Timers.trigger("compare counters with rows");
    Timers.trigger("count inconsistent resources");

    assertThat(queue.get().json().path("inconsistent").asBoolean()).isTrue();
    assertThat(queue.inspect("ready").json().path("notDeliverable"))
        .hasToString("{\"why\":\"INCONSISTENT\"}");
    assertThat(Metrics.of("restante_queue_inconsistent")).isPositive();
    assertThat(repair(queue).path("after").path("storedMessages").asInt()).isEqualTo(1);
    assertThat(queue.get().json().path("inconsistent").asBoolean(true)).isFalse();
    assertThat(queue.inspect("ready").json().has("notDeliverable")).isFalse();
  }

  @Test
  void checkAndRepairNeedAnAdministratorAndOneKindOfResource() {
    RestClient manager = domain.principal(domain.grant("admin", "*")).client();
    Map<String, Object> one = Map.of("domain", domain.domain(), "queue", queue.name());

    Refusals.require(manager.post("/admin/check", Map.of("queuePattern", "*")), 403, "FORBIDDEN");
    Refusals.require(manager.post("/admin/check/repair", one), 403, "FORBIDDEN");
    Refusals.requireInvalid(
        domain.admin().post("/admin/check", Map.of("queuePattern", "*", "mailboxPattern", "*")),
        "queuePattern");
    Refusals.requireInvalid(
        domain.admin().post("/admin/check", Map.of("queuePattern", "a b")), "queuePattern");
    Refusals.require(
        domain
            .admin()
            .post("/admin/check/repair", Map.of("domain", domain.domain(), "queue", "none")),
        404,
        "NOT_FOUND");
  }

  private JsonNode check(Map<String, ?> request) {
    return domain.admin().post("/admin/check", request).expect(200).json();
  }

  private JsonNode repair(RestQueue inconsistent) {
    return domain
        .admin()
        .post(
            "/admin/check/repair", Map.of("domain", domain.domain(), "queue", inconsistent.name()))
        .expect(200)
        .json();
  }
}
