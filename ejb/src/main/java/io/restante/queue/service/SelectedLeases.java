package io.restante.queue.service;

import io.restante.body.MessageBody;
import io.restante.keys.MissingKeyException;
import io.restante.queue.MessageState;
import io.restante.queue.QueuePolicy;
import io.restante.queue.ReceiveRequest;
import io.restante.queue.message.Candidates;
import io.restante.queue.message.Leased;
import io.restante.queue.message.MessageKey;
import io.restante.queue.message.PageLimit;
import io.restante.queue.message.QueueMessage;
import io.restante.queue.store.MessageBodies;
import io.restante.queue.store.MessageChanges;
import io.restante.queue.store.MessageIndex;
import io.restante.queue.store.ReadyMessages;
import io.restante.resource.Amount;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * One receive of the candidates of a selector, from a locked queue. It leases those that are ready,
 * within the limits and the strict order of the queue. It changes no other ready message.
 */
final class SelectedLeases {
  /** A few more rows than the receive wants, because the first candidates are often finished. */
  private static final int SPARE_ROWS = 4;

  private final LockedQueue queue;
  private final QueueStores stores;
  private final MessageChanges changes;
  private final MessageBodies bodies;
  private final List<Leased> leased = new ArrayList<>();
  private final List<Long> gone = new ArrayList<>();
  private long bytes;

  /** The result if the receive has ended before its last candidate, or null. */
  private QueueReceives.Page ended;

  /** The arguments of a receive. */
  record Wanted(Candidates candidates, PageLimit limit, String holder) {}

  SelectedLeases(
      LockedQueue queue, QueueStores stores, MessageChanges changes, MessageBodies bodies) {
    this.queue = queue;
    this.stores = stores;
    this.changes = changes;
    this.bodies = bodies;
  }

  /**
   * Leases candidates in their order.
   *
   * @throws MissingKeyException if this node lacks the key of the first one
   */
  QueueReceives.Page receive(Wanted wanted) {
    ReceiveRequest request = wanted.limit().request();
    queue.requireRunning();
    QueuePolicy policy = queue.policy();
    Duration length = policy.requireLease(request.leaseWithin(policy.maxLeaseSeconds()));
    queue.bringUpToDate();
    changes.writeDeliverable();
    List<Long> sequences = wanted.candidates().sequences();
    int from = 0;
    for (int rows = request.maxMessages() + SPARE_ROWS;
        ended == null && from < sequences.size();
        rows *= 4) {
      int to = Math.min(sequences.size(), from + rows);
      List<QueueMessage> ready = ready(sequences.subList(from, to));
      for (int i = 0; ended == null && i < ready.size(); i++) {
        offer(ready.subList(i, ready.size()), wanted, length);
      }
      from = to;
    }
    queue.passUnreadIfNoneWaits();
    return (ended == null ? QueueReceives.Page.of(leased) : ended).withGone(gone);
  }

  /** Returns the candidates that are ready, and the first of their ordering key. */
  private List<QueueMessage> ready(List<Long> sequences) {
    long queueId = queue.counters().queueId();
    List<MessageKey> keys =
        sequences.stream().map(sequence -> new MessageKey(queueId, sequence)).toList();
    stores.messages().messages(keys).forEach(changes::track);
    List<QueueMessage> ready = new ArrayList<>();
    for (MessageKey key : keys) {
      QueueMessage message = changes.find(key).orElse(null);
      if (message == null || message.shown().state().isTerminal()) {
        gone.add(key.sequence());
      } else if (message.state() == MessageState.READY && !message.isExpired(queue.now())) {
        ready.add(message);
      }
    }
    if (ready.isEmpty() || MessageIndex.isInArrivalOrder(queue.policy())) {
      return ready;
    }
    Set<Long> heads =
        stores
            .places()
            .heads(queueId, ready.stream().map(QueueMessage::orderingKey).distinct().toList());
    return ready.stream().filter(message -> heads.contains(message.sequence())).toList();
  }

  /** Leases the first of some messages, passes it, or ends the receive. */
  private void offer(List<QueueMessage> next, Wanted wanted, Duration length) {
    QueueMessage message = next.get(0);
    PageLimit limit = wanted.limit();
    if (!queue.hasRoomForKeyOf(message)) {
      return;
    }
    if (leased.isEmpty() && !limit.fits(0, message.bytes())) {
      ended = QueueReceives.Page.needing(message.bytes(), limit);
    } else if (!limit.fits(bytes, message.bytes())
        || queue.rate().free(queue.now()) == 0
        || !queue.counters().hasRoomInFlight(message.bytes(), queue.policy())) {
      ended = QueueReceives.Page.of(leased);
    } else if (!bodies.hasRoomFor(message.bytes())) {
      ended = leased.isEmpty() ? QueueReceives.Page.POSTPONED : QueueReceives.Page.of(leased);
    } else {
      if (!bodies.isKnown(message)) {
        ReceiveRequest request = limit.request();
        bodies.read(
            ReadyMessages.firstOf(
                new Amount(
                    request.maxMessages() - leased.size(),
                    Math.min(request.maxBytes() - bytes, bodies.room())),
                next));
      }
      leaseOrPark(message, wanted, length);
    }
  }

  private void leaseOrPark(QueueMessage message, Wanted wanted, Duration length) {
    Optional<MessageBody> body;
    try {
      body =
          bodies
              .body(message)
              .flatMap(
                  found ->
                      stores
                          .encryption()
                          .decrypt(message.key().queueId(), message.messageId(), found));
    } catch (MissingKeyException missing) {
      if (leased.isEmpty()) {
        throw missing;
      }
      ended = QueueReceives.Page.of(leased);
      return;
    }
    if (body.isEmpty()) {
      queue.parkDamaged(message);
    } else if (!wanted.candidates().matches().test(message, body.get())) {
      gone.add(message.sequence());
    } else {
      bodies.give(message);
      leased.add(new Leased(queue.lease(message, wanted.holder(), length, false), body.get()));
      bytes += message.bytes();
      if (leased.size() == wanted.limit().request().maxMessages()) {
        ended = QueueReceives.Page.of(leased);
      }
    }
  }
}
