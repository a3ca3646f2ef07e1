package io.restante.client.session;

import io.restante.client.http.Backoff;
import io.restante.client.session.store.MessageRow;
import io.restante.client.session.store.ReceivedMessages;
import io.restante.mailbox.PendingEnvelope;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** The four threads of a client, and the events with which they wake each other. */
final class ClientThreads {
  private static final String MAILBOX = "its mailbox";
  private static final String SUPERSEDED = "superseded copies";
  private static final Backoff MAILBOX_RETRIES =
      new Backoff(Duration.ofMillis(100), Duration.ofSeconds(20));
  private static final Backoff MESSAGE_RETRIES =
      new Backoff(Duration.ofSeconds(1), Duration.ofMinutes(5));

  private final Parts parts;
  private final SecureMessageHandler handler;
  private final Sender sender;
  private final MailboxReader reader;
  private final Receiver receiver;
  private final Finalizer finalizer;
  private final StepLoop sending;
  private final StepLoop receiving;
  private final StepLoop handling;
  private final StepLoop acknowledging;

  private final SessionListener notifySender =
      new SessionListener() {
        @Override
        public void acknowledged(String peer, UUID id) {
          sender.acknowledged(peer);
          sending.wake(peer);
        }
      };

  /** Takes a null handler for an application that only reads pages. */
  ClientThreads(Parts parts, Sender sender, SecureMessageHandler handler) {
    ListenerCalls listenerCalls = parts.listenerCalls();
    BiConsumer<String, Throwable> mailboxFailed =
        (key, failure) -> listenerCalls.report(listener -> listener.mailboxFailed(failure));
    this.parts = parts;
    this.handler = handler;
    this.sender = sender;
    this.reader = new MailboxReader(parts.relay()::pull, System::nanoTime);
    this.receiver = new Receiver(parts.store(), parts.protocol(), this::sendAgain);
    this.sending =
        new StepLoop(
            "sender",
            MESSAGE_RETRIES,
            sender::step,
            (peer, failure) ->
                listenerCalls.report(listener -> listener.sendFailed(peer, failure)));
    this.handling =
        new StepLoop(
            "handler",
            MESSAGE_RETRIES,
            this::handleNext,
            (peer, failure) ->
                listenerCalls.report(listener -> listener.handlerFailed(peer, failure)));
    this.receiving = new StepLoop("receiver", MAILBOX_RETRIES, key -> receivePage(), mailboxFailed);
    this.acknowledging =
        new StepLoop("acknowledger", MAILBOX_RETRIES, this::acknowledgeBatch, mailboxFailed);
    this.finalizer = new Finalizer(parts, () -> acknowledging.wake(MAILBOX));
  }

  Finalizer finalizer() {
    return finalizer;
  }

  StepLoop sending() {
    return sending;
  }

  StepLoop handling() {
    return handling;
  }

  void start() {
    sending.start(parts.store().sent().peers());
    acknowledging.start(List.of(MAILBOX, SUPERSEDED));
    receiving.start(List.of(MAILBOX));
    handling.start(parts.store().received().peers());
  }

  void stop() {
    List.of(receiving, handling, sending, acknowledging).forEach(StepLoop::stop);
  }

  private void sendAgain(String peer) {
    sender.sessionReplaced(peer);
    sending.wake(peer);
  }

  private Optional<Duration> receivePage() {
    reader.readPage(this::receive);
    return StepLoop.AGAIN;
  }

  private void receive(PendingEnvelope envelope) {
    Consumer<SessionListener> event = receiver.receive(envelope);
    handling.wake(envelope.sender());
    acknowledging.wake(MAILBOX);
    acknowledging.wake(SUPERSEDED);
    event.accept(notifySender);
    parts.listenerCalls().report(event);
  }

  private Optional<Duration> handleNext(String peer) throws Exception {
    ReceivedMessages received = parts.store().received();
    MessageRow message = handler == null ? null : received.nextToDeliver(peer).orElse(null);
    if (message == null) {
      return StepLoop.IDLE;
    }
    handler.handle(new SecureMessage(message, finalizer));
    received.markDelivered(message.sequence());
    return StepLoop.AGAIN;
  }

  private Optional<Duration> acknowledgeBatch(String key) {
    boolean hadWork =
        key.equals(MAILBOX) ? finalizer.acknowledgeDue() : finalizer.removeSuperseded();
    return hadWork ? StepLoop.AGAIN : StepLoop.IDLE;
  }
}
