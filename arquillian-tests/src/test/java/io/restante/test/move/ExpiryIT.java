package io.restante.test.move;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.commit.Steps;
import io.restante.test.contract.OwnResources;
import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.TestServer;
import io.restante.test.queue.RestQueue;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** An expired message leaves a trace. */
@ExtendWith(OwnResources.class)
record ExpiryIT(TestDomain domain, RestQueue queue) {
  @Test
  void deletedMessagesAreCountedAndShown() {
    queue.put(Map.of("defaultTtlSeconds", 60)).expect(200);
    queue.enqueue("usual").expect(201);
    queue.enqueue("own", Map.of("expiresAt", "2999-01-01T00:00:00Z")).expect(201);
    queue.enqueue("delayed", Map.of("notBefore", "9999-12-31T23:59:30Z")).expect(201);
    assertThat(queue.finding("EXPIRED")).isEmpty();

    TestServer.advanceClock(Duration.ofSeconds(61));

    assertThat(queue.drain()).containsExactly("own");
    assertThat(queue.state("usual")).isEqualTo("EXPIRED");
    assertThat(queue.counter("expiredMessages")).isOne();
    assertThat(queue.finding("EXPIRED").path("detail").asText())
        .contains("1 message has expired", "PARK");
  }

  @Test
  void parkedMessageDoesNotBlockItsKeyAndIsRedrivenWithoutExpiry() {
    queue
        .put(
            Map.of(
                "defaultTtlSeconds",
                60,
                "onExpiry",
                "PARK",
                "ordering",
                "STRICT_PER_KEY",
                "parkedHead",
                "BLOCK"))
        .expect(200);
    queue.enqueueOrdered("late", "k").expect(201);
    TestServer.advanceClock(Duration.ofSeconds(61));
    queue.enqueueOrdered("next", "k").expect(201);
    queue.enqueueOrdered("third", "k").expect(201);
    queue.result("release", queue.take());

    assertThat(domain.admin().get("/domains/" + domain.domain() + "/overview").text())
        .doesNotContain("KEYS_BLOCKED");
    assertThat(queue.drain()).containsExactly("next", "third");
    assertThat(queue.inspect("late").text("reason")).isEqualTo("EXPIRED");
    assertThat(Steps.faults(queue)).isEmpty();

    queue.act("redrive", "late").expect(200);
    TestServer.advanceClock(Duration.ofSeconds(61));
    assertThat(queue.drain()).containsExactly("late");
  }

  @Test
  @Tag("slow")
  void withParkAFailedMessageIsRedrivenAfterItsTimeToLive(RestQueue other) {
    queue.put(Map.of("defaultTtlSeconds", 60)).expect(200);
    queue.enqueueAll(List.of("alone", "moved", "by-job"));
    queue.parkAll();
    TestServer.advanceClock(Duration.ofSeconds(61));
    queue.act("redrive", "alone").expect(409);
    queue.put(Map.of("onExpiry", "PARK")).expect(200);

    queue.act("redrive", "alone").expect(200);
    assertThat(queue.startRedrive(Map.of("max", 9, "dryRun", true)).text("redriven"))
        .isEqualTo("2");
    queue.awaitRedrive(queue.startRedrive(Map.of("max", 1, "to", other.name())).text("jobId"));
    queue.awaitRedrive(queue.startRedrive(Map.of("max", 9)).text("jobId"));

    assertThat(queue.inspect("alone").text()).doesNotContain("expiresAt");
    assertThat(Steps.faults(queue)).isEmpty();
    assertThat(queue.drain()).containsExactly("alone", "by-job");
    assertThat(other.drain()).containsExactly("moved");
  }

  @Test
  void consumerWithTheSameReasonStillBlocksItsKey() {
    queue
        .put(Map.of("onExpiry", "PARK", "ordering", "STRICT_PER_KEY", "parkedHead", "BLOCK"))
        .expect(200);
    queue.enqueueOrdered("first", "k").expect(201);
    queue.enqueueOrdered("next", "k").expect(201);

    queue.result("nack", queue.take(), Map.of("final", true, "reason", "EXPIRED"));

    assertThat(queue.drain()).isEmpty();
    assertThat(queue.counter("expiredMessages")).isZero();
  }

  @Test
  void settingThatCannotWorkIsRefusedWithItsCause() {
    assertThat(queue.put(Map.of("deadLetterQueue", queue.name())).expect(400).text())
        .contains("deadLetterQueue", "itself");
    assertThat(queue.put(Map.of("expiryQueue", "other/late")).expect(400).text())
        .contains("expiryQueue", "'/'");
    assertThat(queue.put(Map.of("expiryQueue", "late", "onExpiry", "DELETE")).expect(400).text())
        .contains("PARK");
    assertThat(queue.put(Map.of("defaultTtlSeconds", -1)).expect(400).text())
        .contains("defaultTtlSeconds");
    assertThat(
            queue
                .as(domain.principalWith("queue:manage", "queue:enqueue"))
                .put(Map.of("deadLetterQueue", "dead"))
                .expect(403)
                .text())
        .contains("queue:consume");
    assertThat(queue.get().text("deadLetterQueue")).isEmpty();

    assertThat(queue.put(Map.of("expiryQueue", "late")).expect(200).text("onExpiry"))
        .isEqualTo("PARK");
    assertThat(
            queue
                .put(Map.of("expiryQueue", "", "onExpiry", "DELETE"))
                .expect(200)
                .text("expiryQueue"))
        .isEmpty();
  }
}
