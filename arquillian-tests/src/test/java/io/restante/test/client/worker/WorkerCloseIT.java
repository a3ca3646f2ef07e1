package io.restante.test.client.worker;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.client.RestanteClient;
import io.restante.client.http.Request;
import io.restante.client.worker.ReceivedMessage;
import io.restante.client.worker.Worker;
import io.restante.client.worker.WorkerBuilder;
import io.restante.client.worker.WorkerState;
import io.restante.queue.OutgoingMessage;
import io.restante.test.group.RestGroup;
import io.restante.test.harness.Soak;
import io.restante.test.harness.TestServer;
import io.restante.test.queue.RestQueue;
import io.restante.test.topic.RestTopic;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpHeaders;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A closed worker leaves no lease without a holder. */
class WorkerCloseIT extends WorkerCase {
  private static final int ROUNDS = Soak.size(25, 1_000);

  private final RestQueue queue = RestQueue.in(domain, Map.of());
  private final BlockingHandler<Object> blocking = new BlockingHandler<>();

  @Test
  void aClosingClientLetsHandlersFinishAndEndsItsThreads() throws InterruptedException {
    queue.enqueueAll(ids(2));
    Worker worker = client.worker(address(queue)).concurrency(1).handler(blocking).start();
    blocking.awaitCalls(1);
    assertThat(workerThreads()).isNotEmpty();

    Thread closing = new Thread(client::close);
    closing.start();
    awaitStatus(worker, WorkerState.Status.CLOSED);
    blocking.proceed();
    closing.join();

    assertThat(queue.state("m0")).isEqualTo("ACKED");
    assertThat(queue.state("m1")).isEqualTo("READY");
    eventually(() -> assertThat(workerThreads()).isEmpty());
  }

  @Test
  void afterTheTimeoutAHandlerIsInterruptedAndItsMessageReleased() {
    queue.enqueue("m").expect(201);
    Worker worker = client.worker(address(queue)).concurrency(1).handler(blocking).start();
    blocking.awaitCalls(1);

    worker.close(Duration.ZERO);

    assertThat(queue.take().attempt()).isOne();
    blocking.awaitInterrupt();
  }

  @Test
  void aMessageWhoseAnswerIsOnTheWayIsReleased() throws IOException {
    queue.enqueue("m").expect(201);

    closeDuringTheAnswer(slow -> slow.worker(address(queue)));

    assertThat(queue.take().attempt()).isOne();
  }

  @Test
  void anEventWhoseAnswerIsOnTheWayIsReleased() throws IOException {
    RestGroup group = RestGroup.of(RestTopic.in(domain, Map.of()), Map.of());
    group.publish("e");

    closeDuringTheAnswer(slow -> slow.worker(address(group)));

    assertThat(group.take().attempt()).isOne();
  }

  /** A close meets a poll before it is sent, while it waits, or with its answer. */
  @ParameterizedTest
  @EnumSource(HttpClient.Version.class)
  @Tag("slow")
  void workersThatAreClosedAtRandomLeaveNoLease(HttpClient.Version version)
      throws InterruptedException {
    RestanteClient versioned =
        open(clientOf(TestServer.baseUri()).http(HttpClient.newBuilder().version(version)).build());
    // This request upgrades the connection. Only HTTP/1.1 has the header "Connection".
    HttpHeaders headers = versioned.transport().send(Request.get("/whoami")).headers();
    assertThat(headers.firstValue("Connection").isPresent())
        .isEqualTo(version == HttpClient.Version.HTTP_1_1);
    WorkerBuilder<ReceivedMessage> workers =
        versioned
            .worker(address(queue))
            .concurrency(100)
            .leaseDuration(LONG_LEASE)
            .handler(message -> pauseAtRandom());

    for (String id : ids(ROUNDS)) {
      Worker worker = workers.start();
      CompletableFuture<?> sent =
          client.queues().enqueueAsync(OutgoingMessage.of(address(queue), id, "{}"));
      pauseAtRandom();
      worker.close(Duration.ofMillis(ThreadLocalRandom.current().nextInt(3)));
      sent.join();
      eventually(
          () -> assertThat(queue.counter("inFlightMessages")).as("leases after %s", id).isZero());
    }

    workers.start();
    eventually(() -> assertThat(queue.counter("storedMessages")).isZero());
  }

  private void closeDuringTheAnswer(Function<RestanteClient, WorkerBuilder<?>> builder)
      throws IOException {
    RestanteClient slow = clientWith("/receive", once(request -> blocking.handle(request.send())));
    Worker worker = builder.apply(slow).handler(message -> {}).start();
    blocking.awaitCalls(1);
    worker.close();
  }

  /** Varies the order of events. The test does not depend on the length of the pause. */
  private static void pauseAtRandom() throws InterruptedException {
    Thread.sleep(ThreadLocalRandom.current().nextInt(20));
  }

  private List<String> workerThreads() {
    return Thread.getAllStackTraces().keySet().stream()
        .map(Thread::getName)
        .filter(name -> name.endsWith(queue.name()))
        .toList();
  }
}
