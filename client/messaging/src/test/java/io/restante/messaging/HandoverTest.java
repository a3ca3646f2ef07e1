package io.restante.messaging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.restante.client.worker.DeadLetterException;
import io.restante.client.worker.ReleaseException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.reactivestreams.Subscriber;
import org.reactivestreams.Subscription;

@Timeout(120)
class HandoverTest {
  private final BlockingQueue<Message<?>> received = new LinkedBlockingQueue<>();
  private final List<Throwable> errors = new CopyOnWriteArrayList<>();
  private final List<Handover> cancelled = new ArrayList<>();
  private final Handover handover = new Handover(new Recorder(), cancelled::add);

  @Test
  void aHandlerWaitsForDemandAndThenForTheAcknowledgement() throws Exception {
    handover.request(1);
    FutureTask<Void> first = deliver("first");
    FutureTask<Void> second = deliver("second");
    assertThat(received).hasSize(1);
    assertThat(first).isNotDone();

    received.take().ack();
    first.get();
    handover.request(1);
    received.take().ack();
    second.get();
  }

  @Test
  void unlimitedDemandDoesNotOverflow() throws Exception {
    handover.request(Long.MAX_VALUE);
    handover.request(Long.MAX_VALUE);
    handover.request(2);
    FutureTask<Void> handler = deliver("message");

    received.take().ack();
    handler.get();
  }

  @Test
  void aNackThrowsTheOutcomeThatTheRuntimeHasWrapped() throws Exception {
    DeadLetterException outcome = new DeadLetterException("BAD", new IOException());
    handover.request(1);
    FutureTask<Void> handler = deliver("message");

    received.take().nack(new IllegalStateException(outcome));

    assertThatThrownBy(handler::get).cause().isSameAs(outcome);
  }

  @Test
  void cancellingReleasesAWaitingMessageAndStopsTheWorkerOnce() {
    FutureTask<Void> handler = deliver("message");

    handover.cancel();
    handover.cancel();

    assertThatThrownBy(handler::get).hasCauseInstanceOf(ReleaseException.class);
    assertThat(cancelled).hasSize(1);
  }

  @Test
  void aRequestForNoMessageFailsTheStream() {
    handover.request(0);

    assertThat(errors).singleElement().isInstanceOf(IllegalArgumentException.class);
    assertThat(cancelled).hasSize(1);
  }

  /** Starts a handler, and returns when it waits. */
  private FutureTask<Void> deliver(String payload) {
    FutureTask<Void> handler =
        new FutureTask<>(
            () -> {
              handover.deliver(payload);
              return null;
            });
    Thread thread = new Thread(handler);
    thread.start();
    await().forever().until(() -> thread.getState() == Thread.State.WAITING);
    return handler;
  }

  private final class Recorder implements Subscriber<Message<?>> {
    @Override
    public void onSubscribe(Subscription subscription) {}

    @Override
    public void onNext(Message<?> message) {
      received.add(message);
    }

    @Override
    public void onError(Throwable error) {
      errors.add(error);
    }

    @Override
    public void onComplete() {}
  }
}
