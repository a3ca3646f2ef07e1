package io.restante.test.client.worker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.restante.client.RestanteClient;
import io.restante.client.request.AtomicCommand;
import io.restante.client.worker.ReceivedMessage;
import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.FaultServer;
import io.restante.test.harness.OnFaultServer;
import io.restante.test.harness.OwnServer;
import io.restante.test.harness.Soak;
import io.restante.test.proxy.Fault;
import io.restante.test.proxy.FaultProxy;
import io.restante.test.queue.RestQueue;
import io.restante.test.topic.RestTopic;
import io.restante.topic.OutgoingEvent;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** Sixteen workers, with a server that is killed and a proxy that delays, repeats and cuts. */
@OnFaultServer
class WorkersUnderFaultsIT {
  private static final int WORKERS = 16;
  private static final int MESSAGES = Soak.size(200, 10_000);
  private static final Duration PATIENCE = Duration.ofMinutes(Soak.size(4, 15));
  private static final List<Fault> FAULTS =
      List.of(
          Fault.CUT_BEFORE_REQUEST,
          Fault.CUT_AFTER_ANSWER,
          Fault.REPEAT,
          Fault.delay(Duration.ofMillis(100)),
          Fault.cutAndDelay(Duration.ofMillis(100)));

  private final OwnServer server = FaultServer.running();
  private final TestDomain domain = TestDomain.newDomain(server.admin(0));
  private final RestQueue queue = RestQueue.in(domain, Map.of("maxAttempts", 1_000));
  private final RestTopic effects = RestTopic.in(domain, Map.of());
  private final AtomicInteger runs = new AtomicInteger();
  private final CountDownLatch killed = new CountDownLatch(1);

  @Test
  void eachEffectHappensOnce() throws IOException {
    queue.enqueueAll(WorkerCase.ids(MESSAGES));
    try (FaultProxy proxy = FaultProxy.to(server.baseUri(0));
        RestanteClient client =
            RestanteClient.builder()
                .endpoint(proxy.uri().toString())
                .token(server::adminToken)
                .build()) {
      proxy.always(request -> randomFault().apply(request));
      for (int i = 0; i < WORKERS; i++) {
        client
            .worker(WorkerCase.address(queue))
            .concurrency(2)
            .leaseDuration(Duration.ofSeconds(6))
            .commandHandler(this::effectOf)
            .start();
      }

      await().atMost(PATIENCE).until(() -> runs.get() > MESSAGES / 3);
      server.node(0).kill();
      killed.countDown();
      server.node(0).start().awaitReady();

      await()
          .atMost(PATIENCE)
          .ignoreExceptions()
          .untilAsserted(() -> assertThat(queue.counter("storedMessages")).isZero());
    }

    assertThat(
            effects.readAll(1_000).stream()
                .map(event -> event.path("key").asText())
                .sorted()
                .toList())
        .isEqualTo(WorkerCase.ids(MESSAGES).stream().sorted().toList());
  }

  /** Each run has its own event id, so that the topic cannot hide a second effect. */
  private AtomicCommand effectOf(ReceivedMessage message) throws InterruptedException {
    int run = runs.incrementAndGet();
    if (run > MESSAGES * 2 / 3) {
      killed.await();
    }
    return AtomicCommand.create()
        .publish(
            OutgoingEvent.of(
                WorkerCase.address(effects), "run-" + run, "done", message.messageId(), "{}"));
  }

  /** Returns a fault for one request in five. */
  private static Fault randomFault() {
    int index = ThreadLocalRandom.current().nextInt(5 * FAULTS.size());
    return index < FAULTS.size() ? FAULTS.get(index) : Fault.NONE;
  }
}
