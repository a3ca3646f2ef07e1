package io.restante.test.contract;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import com.fasterxml.jackson.databind.JsonNode;
import io.restante.test.harness.Reply;
import io.restante.test.harness.RestClient;
import io.restante.test.harness.TestServer;
import io.restante.test.harness.Together;
import io.restante.test.request.Refusals;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/**
 * The counters of a resource match its rows. If they do not, the resource refuses writes until it
 * is repaired.
 */
public interface CountersContract extends ResourceContract {

  int THREADS = 16;
  int STEPS = 40;

  @Test
  @Tag("slow")
  default void countersMatchTheRowsAfterConcurrentWritesAndExpiry() {
    List<ResourceUnderTest> resources = Stream.generate(this::newResource).limit(3).toList();
    List<String> names = resources.stream().map(ResourceUnderTest::name).toList();
    AtomicInteger steps = new AtomicInteger();
    List<Callable<Integer>> works = new ArrayList<>();
    for (int i = 0; i < THREADS; i++) {
      int thread = i;
      works.add(
          () -> {
            Random random = new Random(thread);
            for (int step = 0; step < STEPS; step++) {
              ResourceUnderTest resource = resources.get(random.nextInt(resources.size()));
              Reply reply = resource.writeAtRandom(random, thread + "-" + step, names);
              assertThat(reply.status()).as(reply.toString()).isIn(200, 201, 204, 404, 409, 429);
              steps.incrementAndGet();
            }
            return STEPS;
          });
    }
    works.add(() -> expireTwice(steps));

    Together.call(works);

    requireRightCounters(resources);
    TestServer.advanceClock(Duration.ofMinutes(2));
    requireRightCounters(resources);
  }

  /**
   * Expires the messages that live for a minute: after a third of the writes, and after two thirds.
   */
  private static int expireTwice(AtomicInteger steps) {
    for (int i = 1; i <= 2; i++) {
      int reached = i * THREADS * STEPS / 3;
      await().atMost(Duration.ofMinutes(3)).until(() -> steps.get() >= reached);
      TestServer.advanceClock(Duration.ofSeconds(61));
    }
    return 2;
  }

  private static void requireRightCounters(List<ResourceUnderTest> resources) {
    await()
        .atMost(Duration.ofMinutes(1))
        .untilAsserted(() -> resources.forEach(ResourceUnderTest::requireRightCounters));
  }

  @TestFactory
  @Tag("slow")
  default Stream<DynamicTest> inconsistentResourceRefusesWritesUntilItIsRepaired() {
    return newResource().contradictions().stream()
        .map(sql -> dynamicTest(sql, () -> requireRefusedUntilRepaired(newResource(), sql)));
  }

  private void requireRefusedUntilRepaired(ResourceUnderTest resource, String contradiction) {
    List<Supplier<Reply>> writes = resource.writes();
    ResourceRows rows = resource.rows();
    rows.change(contradiction);

    JsonNode found = inconsistent(resource);

    assertThat(found).hasSize(1);
    assertThat(found.get(0).path(resource.kind()).asText()).isEqualTo(resource.name());
    assertThat(found.get(0).path("domain").asText()).isEqualTo(resource.domain());
    assertThat(found.get(0).path("inconsistentSince").asText()).isNotBlank();
    List<String> before = rows.all();
    for (Supplier<Reply> write : writes) {
      Reply refusal = Refusals.require(write.get(), 503, "RECOVERY_REQUIRED");
      assertThat(refusal.json().path("retryable").asBoolean()).isTrue();
    }
    assertThat(rows.all()).isEqualTo(before);
    assertThat(inconsistent(resource)).as("before the repair").hasSize(1);
    newResource().send("m1", "text").expect(201);

    RestClient.admin().post("/admin/check/repair", resource.address()).expect(200);

    assertThat(inconsistent(resource)).isEmpty();
    resource.requireRightCounters();
    assertThat(writes).allSatisfy(write -> assertThat(write.get().status()).isBetween(200, 204));
    resource.requireRightCounters();
  }

  private static JsonNode inconsistent(ResourceUnderTest resource) {
    return RestClient.admin()
        .post(
            "/admin/check",
            Map.of("domain", resource.domain(), resource.kind() + "Pattern", resource.pattern()))
        .expect(200)
        .json()
        .path("inconsistent");
  }
}
