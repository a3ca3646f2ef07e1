package io.restante.test.client.worker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.restante.client.monitor.HandlerOutcome;
import io.restante.client.worker.ReceivedMessage;
import io.restante.client.worker.Worker;
import io.restante.test.harness.Program;
import io.restante.test.proxy.Fault;
import io.restante.test.queue.RestQueue;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Leases that outlast their duration, and leases that are lost. */
class LeaseRenewalIT extends WorkerCase {
  private final RestQueue queue = RestQueue.in(domain, Map.of("maxAttempts", 1));
  private final BlockingHandler<ReceivedMessage> blocking = new BlockingHandler<>();

  @Test
  @Tag("slow")
  void aRenewalExtendsAllLeasesAndInterruptsTheHandlerOfALostOne() throws IOException {
    queue.enqueueAll(ids(110));
    clientWith("/renew", once(Fault.CUT_BEFORE_REQUEST))
        .worker(address(queue))
        .concurrency(110)
        .leaseDuration(Duration.ofSeconds(15))
        .handler(blocking)
        .start();
    blocking.awaitCalls(110);
    Instant firstEnd = leaseEnd("m109");

    eventually(() -> queue.act("cancel", "m0").expect(200));

    blocking.awaitInterrupt();
    eventually(() -> assertThat(leaseEnd("m109")).isAfter(firstEnd));
    assertThat(blocking.received)
        .filteredOn(message -> !message.isLeased())
        .extracting(ReceivedMessage::messageId)
        .containsExactly("m0");
    assertThat(events.lostLeases).hasValue(1);
    assertThat(events.outcomes).isEmpty();
    blocking.proceed();
  }

  @Test
  @Tag("slow")
  void aHandlerIsInterruptedIfNoRenewalReachesTheServer() throws IOException {
    queue.put(Map.of("maxAttempts", 100)).expect(200);
    queue.enqueue("m").expect(201);
    Worker worker =
        clientWith("/renew", Fault.CUT_BEFORE_REQUEST)
            .worker(address(queue))
            .leaseDuration(Duration.ofSeconds(2))
            .handler(blocking)
            .start();

    blocking.awaitInterrupt();
    assertThat(blocking.received.get(0).isLeased()).isFalse();
    worker.close(Duration.ZERO);

    assertThat(events.outcomes).doesNotContain(HandlerOutcome.ACKNOWLEDGED);
  }

  /** The queue has one attempt, so a lost lease would leave a dead letter. */
  @Test
  @Tag("system")
  void handlersOutlastTenLeasesWithBusyThreadsAndAClockThatIsAnHourOff() throws IOException {
    queue.enqueueAll(ids(2 * SlowWorkerProcess.HANDLERS));
    for (int hours : List.of(-1, 1)) {
      Program process = SlowWorkerProcess.start(address(queue), hours);
      open(process);
      Instant itsTime = Instant.parse(process.awaitOutput("\n").lines().findFirst().orElseThrow());
      assertThat(Duration.between(Instant.now(), itsTime))
          .isCloseTo(Duration.ofHours(hours), Duration.ofMinutes(5));
    }

    await()
        .atMost(Duration.ofMinutes(4))
        .pollInterval(Duration.ofSeconds(1))
        .until(() -> queue.counter("storedMessages") == queue.counter("deadLetterMessages"));
    assertThat(queue.counter("deadLetterMessages")).isZero();
  }

  private Instant leaseEnd(String messageId) {
    return Instant.parse(queue.inspect(messageId).json().at("/notDeliverable/until").asText());
  }
}
