package io.restante.messaging;

import io.restante.client.worker.DeadLetterException;
import io.restante.client.worker.DiscardException;
import io.restante.client.worker.ReleaseException;
import io.restante.client.worker.RetryLaterException;
import io.restante.client.worker.Throttle;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.reactivestreams.Subscriber;
import org.reactivestreams.Subscription;

/**
 * Passes messages from the handlers of a worker to one subscriber, one at a time and only on
 * demand. A handler waits until its message is settled, so the worker renews the lease and limits
 * the messages in flight. The throttle lets the worker lease only for the demand.
 */
final class Handover implements Subscription {
  private static final int MAX_CAUSES = 20;

  private final Subscriber<? super Message<?>> subscriber;
  private final Consumer<Handover> onCancel;
  private final Throttle throttle = new Throttle();
  private long demand;
  private int unsettled;
  private boolean signalling;
  private boolean open = true;
  private IllegalArgumentException violation;

  Handover(Subscriber<? super Message<?>> subscriber, Consumer<Handover> onCancel) {
    this.subscriber = subscriber;
    this.onCancel = onCancel;
  }

  /** Returns when the subscriber acknowledges the message. Throws the reason of a nack. */
  void deliver(Object payload) throws Exception {
    deliver(payload, Spans.Span.NONE);
  }

  /** Delivers with the span as the current one. */
  void deliver(Object payload, Spans.Span span) throws Exception {
    CompletableFuture<Void> settled = new CompletableFuture<>();
    awaitTurn();
    try {
      try {
        span.around(() -> subscriber.onNext(message(payload, settled)));
      } finally {
        endTurn();
      }
      settled.get();
    } catch (ExecutionException nacked) {
      throw reasonOf(nacked);
    } finally {
      endDelivery();
    }
  }

  Throttle throttle() {
    return throttle;
  }

  @Override
  public synchronized void request(long count) {
    if (count > 0) {
      demand += Math.min(count, Long.MAX_VALUE - demand);
      allowHandlers();
      notifyAll();
    } else if (open) {
      violation =
          new IllegalArgumentException("Request 1 or more messages (Reactive Streams, rule 3.9).");
      cancel();
      reportViolation();
    }
  }

  @Override
  public synchronized void cancel() {
    if (open) {
      close();
      onCancel.accept(this);
    }
  }

  /** Releases the messages that the subscriber has not got yet. */
  synchronized void close() {
    open = false;
    notifyAll();
  }

  synchronized boolean isOpen() {
    return open;
  }

  private synchronized void awaitTurn() throws InterruptedException {
    while (open && (signalling || demand == 0)) {
      wait();
    }
    if (!open) {
      throw new ReleaseException();
    }
    demand--;
    unsettled++;
    signalling = true;
  }

  private synchronized void endTurn() {
    signalling = false;
    notifyAll();
    reportViolation();
  }

  private synchronized void endDelivery() {
    unsettled--;
    allowHandlers();
  }

  private void allowHandlers() {
    throttle.allow((int) Math.min(demand, Integer.MAX_VALUE - unsettled) + unsettled);
  }

  private void reportViolation() {
    if (violation != null && !signalling) {
      subscriber.onError(violation);
    }
  }

  private static Message<?> message(Object payload, CompletableFuture<Void> settled) {
    return Message.of(
        payload,
        () -> {
          settled.complete(null);
          return CompletableFuture.completedFuture(null);
        },
        reason -> {
          settled.completeExceptionally(reason);
          return CompletableFuture.completedFuture(null);
        });
  }

  /**
   * Returns the cause that names an outcome, or the root cause: runtimes wrap the exceptions of a
   * method.
   */
  private static Exception reasonOf(Exception nacked) {
    Exception reason = nacked;
    for (int depth = 0;
        depth < MAX_CAUSES && !namesOutcome(reason) && reason.getCause() instanceof Exception cause;
        depth++) {
      reason = cause;
    }
    return reason;
  }

  private static boolean namesOutcome(Exception reason) {
    return reason instanceof ReleaseException
        || reason instanceof RetryLaterException
        || reason instanceof DeadLetterException
        || reason instanceof DiscardException;
  }
}
