package io.restante.messaging;

import io.restante.client.RestanteClient;
import io.restante.client.error.RequestRejectedException;
import io.restante.client.outbox.Outbox;
import io.restante.client.request.ItemResult;
import io.restante.mailbox.Submission;
import io.restante.queue.OutgoingMessage;
import io.restante.topic.OutgoingEvent;
import java.util.List;

/** The blocking calls that store items, at the server or in the outbox. */
interface ItemSender {

  /** Stores an item, with the retries of the client. Throws if it is not stored. */
  void send(Item item);

  /**
   * Stores the first items of a list with one target, in one commit. Returns their number. The
   * caller sends the next one alone, and so learns why it was refused.
   */
  default int sendFirst(List<Item> items) {
    return 0;
  }

  static ItemSender to(RestanteClient client) {
    return new ToServer(client);
  }

  static ItemSender to(Outbox outbox) {
    return item -> {
      if (item.value() instanceof OutgoingMessage message) {
        outbox.send(message);
      } else if (item.value() instanceof OutgoingEvent event) {
        outbox.send(event);
      } else {
        outbox.send((Submission) item.value());
      }
    };
  }

  /** Sends requests. */
  record ToServer(RestanteClient client) implements ItemSender {
    @Override
    public void send(Item item) {
      if (item.value() instanceof OutgoingMessage message) {
        client.queues().enqueue(message);
      } else if (item.value() instanceof OutgoingEvent event) {
        client.topics().publish(event);
      } else {
        client.mailboxes().submit((Submission) item.value());
      }
    }

    @Override
    public int sendFirst(List<Item> items) {
      try {
        return (int) request(items).stream().takeWhile(result -> result.failure() == null).count();
      } catch (RequestRejectedException | IllegalArgumentException causedByOneItem) {
        return 0;
      }
    }

    private List<? extends ItemResult<?>> request(List<Item> items) {
      Object first = items.get(0).value();
      if (first instanceof OutgoingMessage) {
        return client.queues().enqueueInOrder(values(items, OutgoingMessage.class));
      }
      return first instanceof OutgoingEvent
          ? client.topics().publishInOrder(values(items, OutgoingEvent.class))
          : client.mailboxes().submitInOrder(values(items, Submission.class));
    }

    private static <T> List<T> values(List<Item> items, Class<T> kind) {
      return items.stream().map(Item::value).map(kind::cast).toList();
    }
  }
}
