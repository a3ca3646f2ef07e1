package io.restante.messaging;

import io.restante.client.RestanteClient;
import io.restante.client.worker.Handler;
import io.restante.client.worker.MailboxWorkerBuilder;
import io.restante.client.worker.ReceivedEvent;
import io.restante.client.worker.ReceivedMessage;
import io.restante.client.worker.Worker;
import io.restante.client.worker.WorkerBuilder;
import io.restante.client.worker.WorkerState;
import io.restante.mailbox.EnvelopeKind;
import io.restante.mailbox.PendingEnvelope;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.reactivestreams.Publisher;
import org.reactivestreams.Subscriber;

/** Runs one worker for each subscriber of a channel. */
final class IncomingChannel implements Publisher<Message<?>> {
  /** A cancelled stream never settles the messages in its buffers, so the wait is short. */
  private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(10);

  private final ChannelSettings settings;
  private final Payloads payloads;
  private final Spans spans;
  private final Class<?> type;
  private final Function<Handover, Worker> starter;
  private final Map<Handover, Worker> workers = new ConcurrentHashMap<>();

  private volatile boolean subscribed;
  private boolean closed;

  IncomingChannel(ChannelSettings settings, RestanteClient client, Payloads payloads, Spans spans) {
    this.spans = spans;
    this.settings = settings;
    this.payloads = payloads;
    this.type = settings.payloadType();
    this.starter =
        switch (settings.kind()) {
          case QUEUE -> starter(client.worker(settings.queue()));
          case TOPIC -> starter(client.worker(settings.group()));
          case MAILBOX -> starter(client.worker(settings.mailbox()));
        };
  }

  @Override
  public void subscribe(Subscriber<? super Message<?>> subscriber) {
    Handover handover = new Handover(subscriber, this::stopInBackground);
    subscriber.onSubscribe(handover);
    start(handover);
    subscribed = true;
  }

  String name() {
    return settings.name();
  }

  /** Returns true if a worker cannot receive, or if all subscribers have cancelled. */
  boolean isFailing() {
    return (subscribed && workers.isEmpty())
        || workers.values().stream()
            .anyMatch(worker -> worker.state().status() == WorkerState.Status.FAILING);
  }

  /** Begins to close the workers. The future completes when their messages are settled. */
  synchronized CompletableFuture<Void> close() {
    closed = true;
    return CompletableFuture.allOf(
        workers.keySet().stream()
            .map(handover -> CompletableFuture.runAsync(() -> stop(handover), this::inBackground))
            .toArray(CompletableFuture<?>[]::new));
  }

  private synchronized void start(Handover handover) {
    // If the subscriber cancels during the start, stop waits for this method.
    if (handover.isOpen() && !closed) {
      workers.put(handover, starter.apply(handover));
    }
  }

  /** A handler's thread may cancel the stream, and must not wait for itself. */
  private void stopInBackground(Handover handover) {
    inBackground(() -> stop(handover));
  }

  private void inBackground(Runnable closing) {
    new Thread(closing, "restante-close:" + settings.name()).start();
  }

  private void stop(Handover handover) {
    handover.close();
    Worker worker = workerOf(handover);
    if (worker != null) {
      worker.close(CLOSE_TIMEOUT);
      workers.remove(handover);
    }
  }

  private synchronized Worker workerOf(Handover handover) {
    return workers.get(handover);
  }

  private <T> Function<Handover, Worker> starter(WorkerBuilder<T> worker) {
    settings.concurrency().ifPresent(worker::concurrency);
    settings.duration("lease-duration").ifPresent(worker::leaseDuration);
    settings.duration("handler-timeout").ifPresent(worker::handlerTimeout);
    if (settings.omitsNackDetail()) {
      worker.nackDetail(failure -> null);
    }
    return handover -> worker.throttle(handover.throttle()).handler(handler(handover)).start();
  }

  private Function<Handover, Worker> starter(MailboxWorkerBuilder worker) {
    settings.concurrency().ifPresent(worker::concurrency);
    return handover -> {
      Handler<PendingEnvelope> handler = handler(handover);
      return worker
          .handler(
              envelope -> {
                // An ACK envelope has no payload. A kind that is newer than this client may have
                // none.
                if ((envelope.kind() != EnvelopeKind.ACK && envelope.body() != null)
                    || type == PendingEnvelope.class) {
                  handler.handle(envelope);
                }
              })
          .start();
    };
  }

  private <T> Handler<T> handler(Handover handover) {
    String resource = settings.source();
    return received -> {
      Spans.Span span = spans.process(resource, headersOf(received));
      try {
        handover.deliver(payloads.read(received, type), span);
      } catch (Throwable failure) {
        span.end(failure);
        throw failure;
      }
      span.end(null);
    };
  }

  private static Map<String, String> headersOf(Object received) {
    if (received instanceof ReceivedMessage message) {
      return message.headers();
    }
    return received instanceof ReceivedEvent event ? event.headers() : Map.of();
  }
}
