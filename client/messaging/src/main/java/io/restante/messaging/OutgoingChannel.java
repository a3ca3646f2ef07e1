package io.restante.messaging;

import io.restante.client.concurrent.Deadline;
import io.restante.client.error.RestanteClientException;
import io.restante.mailbox.MailboxAddress;
import io.restante.mailbox.Submission;
import io.restante.queue.OutgoingMessage;
import io.restante.queue.QueueAddress;
import io.restante.topic.OutgoingEvent;
import io.restante.topic.TopicAddress;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.eclipse.microprofile.reactive.messaging.Message;

/**
 * Sends the messages of a channel in order. A message is acknowledged after the commit of the
 * server or the outbox, so a crash loses no acknowledged message.
 */
final class OutgoingChannel {
  private static final System.Logger LOG = System.getLogger(OutgoingChannel.class.getName());

  private final String name;
  private final ItemSender sender;
  private final Consumer<Object> target;

  /**
   * Keeps blocking calls off event loops. The stream passes one message at a time, so no tasks pile
   * up.
   */
  private final ExecutorService thread;

  OutgoingChannel(ChannelSettings settings, ItemSender sender, Payloads payloads) {
    this.name = settings.name();
    this.sender = sender;
    this.target = target(settings, payloads);
    this.thread =
        Executors.newSingleThreadExecutor(task -> new Thread(task, "restante-send:" + name));
  }

  /** Sends and settles a message. A failure nacks the message, and the stream continues. */
  CompletionStage<Message<?>> send(Message<?> message) {
    CompletionStage<Void> settled;
    try {
      settled =
          CompletableFuture.supplyAsync(() -> storeAndSettle(message), thread)
              .thenCompose(stage -> stage);
    } catch (RejectedExecutionException closed) {
      settled = message.nack(new IllegalStateException("The channel " + name + " is closed."));
    }
    return settled.thenApply(done -> message);
  }

  /**
   * Lets a running send finish until the deadline, and then interrupts it. Nacks later messages.
   */
  void close(Deadline deadline) {
    thread.shutdown();
    try {
      thread.awaitTermination(deadline.nanosLeft(), TimeUnit.NANOSECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    thread.shutdownNow();
  }

  private CompletionStage<Void> storeAndSettle(Message<?> message) {
    try {
      store(message.getPayload());
    } catch (RuntimeException failure) {
      // The text of the exception may quote the payload.
      String reason =
          failure instanceof RestanteClientException known
              ? known.codeName()
              : failure.getClass().getName();
      LOG.log(
          System.Logger.Level.WARNING,
          "The channel {0} could not send a message, and nacks it: {1}",
          name,
          reason);
      return message.nack(failure);
    }
    return message.ack();
  }

  private void store(Object payload) {
    if (payload instanceof OutgoingMessage message) {
      sender.messages().accept(message);
    } else if (payload instanceof OutgoingEvent event) {
      sender.events().accept(event);
    } else if (payload instanceof Submission envelope) {
      sender.envelopes().accept(envelope);
    } else {
      target.accept(payload);
    }
  }

  private Consumer<Object> target(ChannelSettings settings, Payloads payloads) {
    return switch (settings.kind()) {
      case QUEUE -> {
        QueueAddress queue = settings.queue();
        yield payload -> store(OutgoingMessage.of(queue, newId(), payloads.text(payload)));
      }
      case TOPIC -> {
        TopicAddress topic = settings.topic();
        String type = settings.eventType();
        yield payload ->
            store(OutgoingEvent.of(topic, newId(), type, null, payloads.text(payload)));
      }
      case MAILBOX -> {
        MailboxAddress mailbox = settings.mailbox();
        yield payload -> store(Submission.of(mailbox, newId(), payloads.bytes(payload)));
      }
    };
  }

  private static String newId() {
    return UUID.randomUUID().toString();
  }
}
