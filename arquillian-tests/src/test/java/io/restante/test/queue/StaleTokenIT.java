package io.restante.test.queue;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.contract.OwnResources;
import io.restante.test.harness.TestServer;
import io.restante.test.queue.RestQueue.Given;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Outdated delivery tokens. They are refused, and do not affect the present lease. */
@ExtendWith(OwnResources.class)
record StaleTokenIT(RestQueue queue) {

  @AfterEach
  void requireConsistentQueue() {
    TestServer.resetClock();
    QueueBooks.requireRight(queue);
  }

  @ParameterizedTest
  @ValueSource(strings = {"ack", "nack", "renew", "release"})
  void tokenIsStaleAfterARedrive(String how) {
    queue.put(Map.of("maxAttempts", 1)).expect(200);
    queue.enqueue("m1").expect(201);
    Given late = queue.take();
    assertThat(queue.result("nack", late)).isEqualTo("DEAD_LETTERED");
    queue.act("redrive", "m1").expect(200);
    Given present = queue.take();

    assertThat(queue.result(how, late)).isEqualTo("STALE_LEASE");

    assertThat(queue.result("ack", present)).isEqualTo("ACKED");
  }

  @ParameterizedTest
  @ValueSource(strings = {"ack", "nack", "renew", "release"})
  void tokenOfACancelledMessageIsStale(String how) {
    queue.enqueue("m1").expect(201);
    Given held = queue.take();
    queue.act("cancel", "m1").expect(200);

    assertThat(queue.result(how, held)).isEqualTo("STALE_LEASE");

    assertThat(queue.state("m1")).isEqualTo("CANCELLED");
  }

  /** The expiry of the lease raises the version from 4 to 5. */
  @Test
  void everyTransitionRaisesTheStateVersionByOne() {
    queue.enqueue("m1").expect(201);
    assertVersion(1, "READY");
    Given held = queue.take(Map.of("leaseSeconds", 300));
    assertVersion(2, "LEASED");
    queue.result("renew", held);
    assertVersion(3, "LEASED");
    RestQueue.results(queue.settle("renew", List.of(held.token()), Map.of("leaseSeconds", 60)));
    assertVersion(4, "LEASED");
    TestServer.advanceClock(Duration.ofSeconds(61));
    Given again = queue.take();
    assertVersion(6, "LEASED");
    queue.result("ack", again);
    assertVersion(7, "ACKED");
  }

  private void assertVersion(long version, String state) {
    var message = queue.inspect("m1").expect(200).json();
    assertThat(message.path("state").asText()).isEqualTo(state);
    assertThat(message.path("stateVersion").asLong()).isEqualTo(version);
  }
}
