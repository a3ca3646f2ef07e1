package io.restante.test.client.request;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import io.restante.client.RestanteClient;
import io.restante.client.error.TransientFailureException;
import io.restante.client.error.UnknownOutcomeException;
import io.restante.queue.EnqueueReceipt;
import io.restante.queue.ReceiveRequest;
import io.restante.test.proxy.DeadEndpoint;
import io.restante.test.proxy.Fault;
import io.restante.test.proxy.ProxiedRequest;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The ends of a call that gets no answer: deadline, interrupt, cancellation and close. */
class DeadlineIT extends ProxiedCase {
  private static final Duration SHORT = Duration.ofMillis(500);

  private final CountDownLatch arrived = new CountDownLatch(1);
  private final CountDownLatch disconnected = new CountDownLatch(1);
  private final CountDownLatch ended = new CountDownLatch(1);

  @AfterEach
  void endAnswers() {
    ended.countDown();
  }

  @Test
  void theDeadlineEndsACallWithoutAnAnswer() {
    proxy.always(Fault.delay(NEVER));

    assertThatThrownBy(() -> client(builder -> builder.timeout(SHORT)).queues().find(queue))
        .isInstanceOf(TransientFailureException.class);
  }

  @Test
  void theDeadlineEndsAStalledBodyAndClosesItsConnection() throws InterruptedException {
    proxy.always(this::answerEndlessly);
    RestanteClient client = client(builder -> builder.timeout(SHORT));

    // On a busy machine, the deadline can pass before the request is sent.
    await()
        .atMost(Duration.ofMinutes(1))
        .untilAsserted(
            () -> {
              assertThatThrownBy(() -> enqueue(client))
                  .isInstanceOf(UnknownOutcomeException.class)
                  .hasMessageStartingWith("TIMEOUT");
              assertThat(arrived.getCount()).isZero();
            });
    disconnected.await();
  }

  @Test
  void aCallWithoutAConnectionIsRetriedUntilShortlyBeforeItsDeadline() {
    RestanteClient client = client(builder -> builder.endpoint(refusing.url()).timeout(SHORT));
    long began = System.nanoTime();

    assertThatThrownBy(() -> client.queues().find(queue))
        .isInstanceOf(TransientFailureException.class);

    assertThat(System.nanoTime() - began).isGreaterThanOrEqualTo(SHORT.toNanos() * 9 / 10);
  }

  @Test
  @Tag("slow")
  void aSilentEndpointLeavesTimeForTheNext() throws IOException {
    try (DeadEndpoint silent = DeadEndpoint.silent()) {
      RestanteClient client =
          client(
              builder ->
                  builder
                      .endpoint(silent.url(), proxy.uri().toString())
                      .timeout(Duration.ofSeconds(24)));

      enqueue(client);

      assertThat(stored.state("m1")).isEqualTo("READY");
    }
  }

  @Test
  void aLongPollHasItsWaitInAdditionToTheTimeout() {
    stored.enqueue("m1").expect(201);
    proxy.next(Fault.delay(SHORT));

    assertThat(
            client(builder -> builder.timeout(Duration.ofMillis(1)))
                .queues()
                .receive(queue, ReceiveRequest.of(1), Duration.ofSeconds(25)))
        .hasSize(1);
  }

  @Test
  void anInterruptEndsTheCallAndStaysSet() throws InterruptedException {
    proxy.always(this::answerEndlessly);
    RestanteClient client = client();
    AtomicReference<Throwable> failure = new AtomicReference<>();
    AtomicBoolean interrupted = new AtomicBoolean();
    Thread caller =
        new Thread(
            () -> {
              failure.set(catchThrowable(() -> enqueue(client)));
              interrupted.set(Thread.interrupted());
            });
    caller.start();
    arrived.await();

    caller.interrupt();

    caller.join();
    assertThat(failure.get()).isInstanceOf(UnknownOutcomeException.class);
    assertThat(interrupted).isTrue();
    disconnected.await();
  }

  @Test
  void aCancelledFutureClosesItsConnection() throws InterruptedException {
    proxy.always(this::answerEndlessly);
    CompletableFuture<EnqueueReceipt> call = client().queues().enqueueAsync(message());
    arrived.await();

    assertThat(call.cancel(true)).isTrue();

    disconnected.await();
  }

  @Test
  void closeEndsAsynchronousCallsAndRefusesNewOnes() throws InterruptedException {
    proxy.always(this::answerEndlessly);
    RestanteClient client = client();
    CompletableFuture<EnqueueReceipt> call = client.queues().enqueueAsync(message());
    arrived.await();

    client.close();

    assertThatThrownBy(call::join).hasCauseInstanceOf(UnknownOutcomeException.class);
    assertThatThrownBy(() -> enqueue(client)).isInstanceOf(IllegalStateException.class);
  }

  /** Sends the body byte by byte, because only a write notices a closed connection. */
  private void answerEndlessly(ProxiedRequest request) throws InterruptedException {
    try {
      request.exchange().sendResponseHeaders(200, 0);
      OutputStream body = request.exchange().getResponseBody();
      do {
        body.write(' ');
        body.flush();
        arrived.countDown();
      } while (!ended.await(20, TimeUnit.MILLISECONDS));
    } catch (IOException closed) {
      disconnected.countDown();
    }
  }
}
