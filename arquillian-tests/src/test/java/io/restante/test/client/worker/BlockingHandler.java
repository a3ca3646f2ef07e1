package io.restante.test.client.worker;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.client.worker.Handler;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;

/** A handler that returns when the test lets it, or when it is interrupted. */
final class BlockingHandler<T> implements Handler<T> {
  final List<T> received = new CopyOnWriteArrayList<>();
  private final CountDownLatch proceed = new CountDownLatch(1);
  private final AtomicBoolean interrupted = new AtomicBoolean();

  @Override
  public void handle(T message) {
    received.add(message);
    try {
      proceed.await();
    } catch (InterruptedException e) {
      interrupted.set(true);
    }
  }

  /** Waits for this number of calls, and returns the message of the first. */
  T awaitCalls(int calls) {
    WorkerCase.eventually(() -> assertThat(received).hasSizeGreaterThanOrEqualTo(calls));
    return received.get(0);
  }

  void awaitInterrupt() {
    WorkerCase.eventually(() -> assertThat(interrupted).isTrue());
  }

  void proceed() {
    proceed.countDown();
  }
}
