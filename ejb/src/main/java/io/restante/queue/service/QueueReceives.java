package io.restante.queue.service;

import io.restante.body.EncryptedBody;
import io.restante.body.MessageBody;
import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import io.restante.queue.ReceiveRequest;
import io.restante.queue.message.Leased;
import io.restante.queue.message.MessageKey;
import io.restante.queue.message.QueueCounterRow;
import io.restante.queue.message.QueueMessage;
import io.restante.queue.message.SearchStarts;
import io.restante.queue.store.MessageBodies;
import io.restante.queue.store.MessageChanges;
import io.restante.queue.store.MessageStore;
import io.restante.queue.store.ReadyMessages;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The receives of a transaction from one queue. They share the messages that were read. */
final class QueueReceives {
  private final LockedQueue queue;
  private final QueueCounterRow counters;
  private final LockedQueuesFactory beans;
  private final MessageChanges changes;
  private final MessageBodies bodies;
  private final ReadyMessages ready;
  private final QueueMemory memory;
  private boolean begun;

  QueueReceives(
      LockedQueue queue,
      LockedQueuesFactory beans,
      MessageChanges changes,
      MessageBodies bodies,
      QueueMemory memory) {
    this.queue = queue;
    this.memory = memory;
    this.counters = queue.counters();
    this.beans = beans;
    this.changes = changes;
    this.bodies = bodies;
    this.ready = new ReadyMessages(this::readUnread, this::readReady, bodies);
  }

  /** Announces a receive of this transaction, before the first one runs. */
  void expect(ReceiveRequest request) {
    ready.expect(request);
  }

  /** Begins a receive that was announced. */
  void begin(ReceiveRequest request) {
    ready.begin(request);
  }

  /**
   * Leases messages in their order, until there are no more or the next one does not fit. Expired
   * and damaged messages before them are set aside, even if the receive is then refused.
   *
   * @throws io.restante.keys.MissingKeyException if this node lacks the key of the first message
   */
  LeaseBatch.Page receive(ReceiveCommand command) {
    queue.requireRunning();
    Duration length =
        queue
            .policy()
            .requireLease(command.request().leaseWithin(queue.policy().maxLeaseSeconds()));
    if (bodies.room() == 0) {
      return LeaseBatch.Page.POSTPONED;
    }
    if (!begun) {
      queue.sweep(LockedQueue.SWEEP);
      queue.updateHeads();
      changes.writeDeliverable();
      SearchStarts starts = counters.starts();
      if (memory.knowsUnread()) {
        memory.giveUnread(ready, bodies, starts.firstReady());
      } else {
        ready.beginAt(List.of(), starts.nextUnread(), starts.firstReady());
      }
      counters.readAll();
      begun = true;
    }
    return new LeaseBatch(queue, ready, bodies, command, length).run();
  }

  /** Returns true if a receive has begun to lease messages. */
  boolean hasBegun() {
    return begun;
  }

  /** Stores where the next receive begins, after all messages that this transaction has leased. */
  void complete() {
    if (begun) {
      memory.takeUnread(ready, bodies);
      ready.nextUnread().ifPresent(counters.starts()::includeUnread);
      ready.nextPlaced().ifPresent(counters.starts()::includeReady);
    }
  }

  /**
   * Returns the deliveries of an earlier receive again.
   *
   * @throws RestanteException STALE_LEASE or LEASE_EXPIRED if the caller does not have one of the
   *     leases any more
   */
  LeaseBatch.Page repeat(List<DeliveryTokens.Content> deliveries) {
    List<QueueMessage> messages = requireLeased(deliveries);
    if (!bodies.hasRoomFor(messages.stream().mapToLong(QueueMessage::bytes).sum())) {
      return LeaseBatch.Page.POSTPONED;
    }
    bodies.read(messages);
    List<Leased> leased = new ArrayList<>();
    for (QueueMessage message : messages) {
      leased.add(
          new Leased(
              message,
              bodies
                  .body(message)
                  .flatMap(found -> decrypt(message, found))
                  .orElseThrow(
                      () ->
                          new RestanteException(
                              ErrorCode.STORAGE_DAMAGED,
                              "The body of a message is damaged. Use a new requestId."))));
      bodies.give(message);
    }
    return LeaseBatch.Page.of(leased);
  }

  /**
   * Returns the body of a message, or nothing if it is damaged.
   *
   * @throws io.restante.keys.MissingKeyException if this node lacks its key
   */
  Optional<MessageBody> decrypt(QueueMessage message, EncryptedBody body) {
    return beans.encryption().decrypt(message.key().queueId(), message.messageId(), body);
  }

  /** Returns the messages of deliveries, in their order. */
  private List<QueueMessage> requireLeased(List<DeliveryTokens.Content> deliveries) {
    Map<MessageKey, QueueMessage> found = new HashMap<>();
    beans
        .messages()
        .messages(deliveries.stream().map(DeliveryTokens.Content::message).toList())
        .forEach(read -> found.put(read.key(), changes.track(read)));
    List<QueueMessage> leased = new ArrayList<>();
    for (DeliveryTokens.Content delivery : deliveries) {
      QueueMessage message = found.get(delivery.message());
      if (message == null) {
        throw new RestanteException(ErrorCode.STALE_LEASE, "The message does not exist any more.");
      }
      message.requireLeased(delivery.fence(), queue.now());
      leased.add(message);
    }
    return leased;
  }

  private List<QueueMessage> readUnread(long first, int limit, long largest) {
    return hold(
        beans.messages().unread(counters.queueId(), first, bounded(limit), largest), largest);
  }

  private List<QueueMessage> readReady(long first, int limit, long largest) {
    return hold(
        beans.messages().ready(counters.queueId(), first, bounded(limit), largest), largest);
  }

  /**
   * Returns no more than there are messages. Otherwise, the statement would continue over deleted
   * rows of other queues that are kept for a backup.
   */
  private int bounded(int limit) {
    return (int) Math.min(limit, counters.waitingMessages());
  }

  private List<QueueMessage> hold(List<MessageStore.Deliverable> found, long largest) {
    List<QueueMessage> messages = new ArrayList<>();
    for (MessageStore.Deliverable read : found) {
      QueueMessage message = changes.track(read.message());
      messages.add(message);
      if (message.bytes() <= largest) {
        bodies.hold(message, read.body());
      }
    }
    return messages;
  }
}
