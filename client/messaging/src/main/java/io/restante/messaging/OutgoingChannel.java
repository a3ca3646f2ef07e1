package io.restante.messaging;

import io.restante.client.concurrent.Deadline;
import io.restante.client.error.RestanteClientException;
import io.restante.mailbox.MailboxAddress;
import io.restante.queue.OutgoingMessage;
import io.restante.queue.QueueAddress;
import io.restante.topic.OutgoingEvent;
import io.restante.topic.TopicAddress;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import org.eclipse.microprofile.reactive.messaging.Message;

/**
 * Sends the messages of a channel in order. Those that arrive during a request share the next one.
 * A message is acknowledged after the commit of the server or the outbox, so a crash loses no
 * acknowledged message.
 */
final class OutgoingChannel {
  private static final System.Logger LOG = System.getLogger(OutgoingChannel.class.getName());

  /** The limits of a request, and of the messages that wait for the next one. */
  private static final int MAX_ITEMS = 100;

  private static final int MAX_SIZE = 512 << 10;

  private final String name;
  private final ItemSender sender;
  private final Spans spans;
  private final Function<Object, Object> conversion;
  private final Deque<Waiting> waiting = new ArrayDeque<>();
  private long waitingSize;
  private CompletableFuture<Void> room = CompletableFuture.completedFuture(null);
  private boolean sending;
  private boolean closed;

  /** Keeps blocking calls off event loops. It has at most one task. */
  private final ExecutorService thread;

  private record Waiting(Message<?> message, Item item, Spans.Span span) {}

  OutgoingChannel(ChannelSettings settings, ItemSender sender, Payloads payloads, Spans spans) {
    this.name = settings.name();
    this.sender = sender;
    this.spans = spans;
    this.conversion = conversion(settings, payloads);
    this.thread =
        Executors.newSingleThreadExecutor(task -> new Thread(task, "restante-send:" + name));
  }

  /**
   * Takes a message. The stage completes when the channel has room for the next one. A failure
   * nacks the message, and the stream continues.
   */
  CompletionStage<Message<?>> send(Message<?> message) {
    Waiting next;
    try {
      Object payload = message.getPayload();
      Item item = Item.of(payload).or(() -> Item.of(conversion.apply(payload))).orElseThrow();
      Spans.Span span = spans.send(item.resource());
      next = new Waiting(message, item.in(span), span);
    } catch (RuntimeException failure) {
      nack(new Waiting(message, null, Spans.Span.NONE), failure);
      return CompletableFuture.completedFuture(message);
    }
    return add(next).thenApply(any -> message);
  }

  /** Sends the waiting messages until the deadline. Nacks the others, and all later ones. */
  void close(Deadline deadline) {
    synchronized (this) {
      closed = true;
    }
    thread.shutdown();
    try {
      thread.awaitTermination(deadline.nanosLeft(), TimeUnit.NANOSECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    for (List<Waiting> left = take(); !left.isEmpty(); left = take()) {
      left.forEach(this::nackAsClosed);
    }
    thread.shutdownNow();
  }

  private CompletableFuture<Void> add(Waiting next) {
    synchronized (this) {
      if (!closed) {
        waiting.add(next);
        waitingSize += next.item().size();
        if (room.isDone() && (waiting.size() >= MAX_ITEMS || waitingSize >= MAX_SIZE)) {
          room = new CompletableFuture<>();
        }
        if (!sending) {
          sending = true;
          thread.execute(this::sendAll);
        }
        return room;
      }
    }
    nackAsClosed(next);
    return CompletableFuture.completedFuture(null);
  }

  /**
   * Takes the next messages that fit in one request. The server refuses one that has an id twice.
   */
  private List<Waiting> take() {
    List<Waiting> batch = new ArrayList<>();
    CompletableFuture<Void> freed;
    synchronized (this) {
      Set<String> ids = new HashSet<>();
      while (!waiting.isEmpty()
          && batch.size() < MAX_ITEMS
          && (batch.isEmpty() || fits(waiting.peek().item(), batch.get(0).item()))
          && ids.add(waiting.peek().item().id())) {
        batch.add(waiting.remove());
        waitingSize -= batch.get(batch.size() - 1).item().size();
      }
      sending = !batch.isEmpty();
      freed = waitingSize < MAX_SIZE ? room : new CompletableFuture<>();
    }
    // The stream may pass the next messages on this thread.
    freed.complete(null);
    return batch;
  }

  private static boolean fits(Item next, Item first) {
    return next.resource().equals(first.resource()) && next.size() < MAX_SIZE;
  }

  private void sendAll() {
    for (List<Waiting> batch = take(); !batch.isEmpty(); batch = take()) {
      while (!batch.isEmpty()) {
        batch = batch.subList(sendFirst(batch), batch.size());
      }
    }
  }

  /** Settles one or more of the first messages, and returns their number. */
  private int sendFirst(List<Waiting> batch) {
    int stored;
    try {
      stored = batch.size() == 1 ? 0 : sender.sendFirst(batch.stream().map(Waiting::item).toList());
    } catch (RuntimeException failure) {
      batch.forEach(next -> nack(next, failure));
      return batch.size();
    }
    batch.subList(0, stored).forEach(this::ack);
    if (stored == batch.size()) {
      return stored;
    }
    try {
      sender.send(batch.get(stored).item());
      ack(batch.get(stored));
    } catch (RuntimeException failure) {
      nack(batch.get(stored), failure);
    }
    return stored + 1;
  }

  private void ack(Waiting sent) {
    sent.span().end(null);
    settle(sent.message()::ack);
  }

  private void nackAsClosed(Waiting unsent) {
    nack(unsent, new IllegalStateException("The channel " + name + " is closed."));
  }

  private void nack(Waiting unsent, RuntimeException failure) {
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
    unsent.span().end(failure);
    settle(() -> unsent.message().nack(failure));
  }

  /** A failure of the message's source must not end the sends. */
  private void settle(Supplier<CompletionStage<Void>> settlement) {
    var unused =
        CompletableFuture.completedFuture(settlement)
            .thenCompose(Supplier::get)
            .exceptionally(
                failure -> {
                  LOG.log(
                      System.Logger.Level.WARNING,
                      "The channel {0} could not settle a message.",
                      name);
                  return null;
                });
  }

  private static Function<Object, Object> conversion(ChannelSettings settings, Payloads payloads) {
    return switch (settings.kind()) {
      case QUEUE -> {
        QueueAddress queue = settings.queue();
        yield payload -> OutgoingMessage.of(queue, newId(), payloads.text(payload));
      }
      case TOPIC -> {
        TopicAddress topic = settings.topic();
        String type = settings.eventType();
        yield payload -> OutgoingEvent.of(topic, newId(), type, null, payloads.text(payload));
      }
      case MAILBOX -> {
        MailboxAddress mailbox = settings.mailbox();
        yield payload -> payloads.envelope(mailbox, newId(), payload);
      }
    };
  }

  private static String newId() {
    return UUID.randomUUID().toString();
  }
}
