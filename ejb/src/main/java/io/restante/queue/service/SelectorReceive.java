package io.restante.queue.service;

import io.restante.engine.body.EncryptedBody;
import io.restante.engine.body.MessageBody;
import io.restante.engine.resource.MessageVolume;
import io.restante.engine.selector.SelectorTimer;
import io.restante.platform.keys.MissingKeyException;
import io.restante.queue.MessageState;
import io.restante.queue.message.MessageKey;
import io.restante.queue.message.QueueMessage;
import io.restante.queue.message.SelectorCandidates;
import io.restante.queue.store.MessageBodyBuffer;
import io.restante.queue.store.MessageChangeSet;
import io.restante.queue.store.MessageIndex;
import io.restante.queue.store.ReadyMessageCursor;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * Runs one receive with a selector on a locked queue. It leases the candidates that are ready,
 * within the limits and the strict order of the queue. It changes no other ready message.
 */
final class SelectorReceive {
  /** A few more rows than the receive wants, because the first candidates are often finished. */
  private static final int SPARE_ROWS = 4;

  private final LockedQueue queue;
  private final QueueStores stores;
  private final MessageChangeSet changes;
  private final MessageBodyBuffer bodies;
  private final List<Long> gone = new ArrayList<>();
  private final SelectorTimer timer = new SelectorTimer();

  SelectorReceive(
      LockedQueue queue, QueueStores stores, MessageChangeSet changes, MessageBodyBuffer bodies) {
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
  QueueReceiveBatch.Page receive(
      SelectorCandidates candidates, QueueReceiveBatch.PageBuilder page) {
    queue.bringUpToDate();
    changes.writeDeliverable();
    List<Long> sequences = candidates.sequences();
    int from = 0;
    for (int rows = (int) page.wanted().messages() + SPARE_ROWS;
        page.isOpen() && from < sequences.size();
        rows *= 4) {
      int to = Math.min(sequences.size(), from + rows);
      List<QueueMessage> ready = ready(sequences.subList(from, to));
      for (int i = 0; page.isOpen() && i < ready.size(); i++) {
        offer(ready.subList(i, ready.size()), candidates, page);
      }
      from = to;
    }
    queue.recorder().passUnreadIfNoneWaits();
    return page.result(false).withGone(gone);
  }

  /** Returns the candidates that are ready, and wait for no other message. */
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
      } else if (message.state() == MessageState.READY
          && !message.isExpired(queue.time().expiryTime())) {
        ready.add(message);
      }
    }
    List<String> orderingKeys =
        ready.stream().map(QueueMessage::orderingKey).filter(Objects::nonNull).distinct().toList();
    if (orderingKeys.isEmpty() || MessageIndex.isInArrivalOrder(queue.policy())) {
      return List.copyOf(ready);
    }
    Set<Long> heads = stores.places().heads(queueId, orderingKeys);
    return ready.stream()
        .filter(message -> message.orderingKey() == null || heads.contains(message.sequence()))
        .toList();
  }

  /** Leases the first of some messages, passes it, or ends the receive. */
  private void offer(
      List<QueueMessage> next, SelectorCandidates candidates, QueueReceiveBatch.PageBuilder page) {
    QueueMessage message = next.get(0);
    if (!queue.recorder().hasRoomForKeyOf(message)) {
      return;
    }
    Optional<MessageBody> body = page.admit(message, () -> firstBody(next, page.wanted()));
    if (body.isPresent()) {
      Optional<Boolean> matches =
          timer.matches(
              candidates.selector(),
              candidates.fields().apply(message, body.get()),
              page.mayEndEarly());
      if (matches.isEmpty()) {
        page.endEarly();
      } else if (matches.get()) {
        bodies.give(message);
        page.lease(message, body.get());
      } else {
        gone.add(message.sequence());
      }
    } else if (page.isOpen()) {
      queue.leases().parkDamaged(message);
    }
  }

  /** Reads the bodies of the next messages with the same statement. */
  private Optional<EncryptedBody> firstBody(List<QueueMessage> next, MessageVolume wanted) {
    if (!bodies.isKnown(next.get(0))) {
      bodies.read(
          ReadyMessageCursor.firstOf(
              new MessageVolume(wanted.messages(), Math.min(wanted.bytes(), bodies.room())), next));
    }
    return bodies.body(next.get(0));
  }
}
