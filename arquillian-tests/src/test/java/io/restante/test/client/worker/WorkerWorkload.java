package io.restante.test.client.worker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.restante.client.RestanteClient;
import io.restante.client.request.AtomicCommand;
import io.restante.client.worker.ReceivedMessage;
import io.restante.test.durability.BackgroundProducer;
import io.restante.test.durability.Workload;
import io.restante.test.fixture.TestDomain;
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
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Sixteen workers of the Java client, behind a proxy that delays, repeats and cuts. Afterwards, the
 * effect of each message has happened once.
 */
public final class WorkerWorkload implements Workload {
  private static final int WORKERS = 16;
  private static final Duration TIMEOUT = Duration.ofMinutes(Soak.size(4, 15));
  private static final List<Fault> FAULTS =
      List.of(
          Fault.CUT_BEFORE_REQUEST,
          Fault.CUT_AFTER_ANSWER,
          Fault.REPEAT,
          Fault.delay(Duration.ofMillis(100)),
          Fault.cutAndDelay(Duration.ofMillis(100)));

  private final OwnServer server;
  private final int runsBeforeAKill;
  private final RestQueue queue;
  private final RestTopic effects;
  private final BackgroundProducer supply;
  private final AtomicInteger runs = new AtomicInteger();
  private FaultProxy proxy;
  private RestanteClient client;

  public WorkerWorkload(OwnServer server, int runsBeforeAKill) {
    this.server = server;
    this.runsBeforeAKill = runsBeforeAKill;
    TestDomain domain = TestDomain.newDomain(server.admin(0));
    queue = RestQueue.in(domain, Map.of("maxAttempts", 1_000));
    effects = RestTopic.in(domain, Map.of());
    supply = new BackgroundProducer(queue);
  }

  @Override
  public void start() throws IOException {
    supply.start();
    proxy = FaultProxy.to(server.baseUri(0));
    proxy.always(request -> randomFault().apply(request));
    client =
        RestanteClient.builder().endpoint(proxy.uri().toString()).token(server::adminToken).build();
    for (int i = 0; i < WORKERS; i++) {
      client
          .worker(WorkerCase.address(queue))
          .concurrency(2)
          .leaseDuration(Duration.ofSeconds(6))
          .commandHandler(this::effectOf)
          .start();
    }
  }

  @Override
  public void awaitProgress() {
    int enough = runs.get() + runsBeforeAKill;
    supply.await(() -> runs.get() >= enough);
  }

  @Override
  public void verify() {
    List<String> sent = supply.finish();
    await()
        .atMost(TIMEOUT)
        .ignoreExceptions()
        .untilAsserted(() -> assertThat(queue.counter("storedMessages")).isZero());
    close();

    assertThat(
            effects.readAll(1_000).stream()
                .map(event -> event.path("key").asText())
                .sorted()
                .toList())
        .isEqualTo(sent.stream().sorted().toList());
  }

  @Override
  public void close() {
    supply.close();
    if (client != null) {
      client.close();
      proxy.close();
      client = null;
    }
  }

  /** Each run has its own event id, so that the topic cannot hide a second effect. */
  private AtomicCommand effectOf(ReceivedMessage message) {
    int run = runs.incrementAndGet();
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
