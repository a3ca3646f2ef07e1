package io.restante.queue.service;

import io.restante.body.MessageBody;
import io.restante.keys.MissingKeyException;
import io.restante.queue.ReceiveRequest;
import io.restante.queue.message.Leased;
import io.restante.queue.message.QueueCounterRow;
import io.restante.queue.message.QueueMessage;
import io.restante.queue.store.MessageBodies;
import io.restante.queue.store.ReadyMessages;
import io.restante.queue.store.ReadyMessages.Amount;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * One receive from a locked queue. It leases messages, and sets aside those that cannot be
 * delivered.
 */
final class LeaseBatch {
  private final LockedQueue queue;
  private final ReadyMessages ready;
  private final MessageBodies bodies;
  private final ReceiveCommand receive;
  private final ReceiveRequest request;
  private final Duration lease;
  private final List<Leased> leased = new ArrayList<>();
  private long bytes;
  private boolean postponed;
  private Integer neededBytes;

  /**
   * @param lease the length of the leases, which the queue allows
   */
  LeaseBatch(
      LockedQueue queue,
      ReadyMessages ready,
      MessageBodies bodies,
      ReceiveCommand receive,
      Duration lease) {
    this.queue = queue;
    this.ready = ready;
    this.bodies = bodies;
    this.receive = receive;
    this.request = receive.request();
    this.lease = lease;
  }

  /**
   * The result of a receive.
   *
   * @param postponed whether it got nothing because the transaction has no more memory for bodies
   * @param unfinished whether it got nothing because it had to set aside too many messages
   * @param neededBytes the size of the first message, if it got nothing because it is too large
   */
  record Page(List<Leased> leased, boolean postponed, boolean unfinished, Integer neededBytes) {
    static final Page POSTPONED = new Page(List.of(), true, false, null);

    static Page of(List<Leased> leased) {
      return new Page(leased, false, false, null);
    }
  }

  /**
   * Leases messages in their order, until there are no more or the next one does not fit.
   *
   * @throws MissingKeyException if this node lacks the key of the first message
   */
  Page run() {
    boolean mayContinue = true;
    while (mayContinue && leased.size() < request.maxMessages() && ready.maySetAside()) {
      Optional<QueueMessage> next = ready.first(remaining(), freeInFlight());
      mayContinue = next.isPresent() && leaseOrSetAside(next.get());
    }
    return postponed
        ? Page.POSTPONED
        : new Page(leased, false, leased.isEmpty() && !ready.maySetAside(), neededBytes);
  }

  /** Leases a message, or sets it aside. Returns true if the next message may be leased. */
  private boolean leaseOrSetAside(QueueMessage message) {
    if (message.isExpired(queue.now())) {
      ready.setAside();
      queue.applyDueTransition(message);
      return true;
    }
    if (leased.isEmpty() && message.bytes() > request.maxBytes()) {
      neededBytes = message.bytes();
    }
    if (message.bytes() > remaining().bytes()
        || !queue.counters().hasRoomInFlight(message.bytes(), queue.policy())) {
      return false;
    }
    if (!bodies.hasRoomFor(message.bytes())) {
      postponed = leased.isEmpty();
      return false;
    }
    try {
      ready
          .body(remaining(), freeInFlight())
          .flatMap(found -> queue.receives().decrypt(message, found))
          .ifPresentOrElse(body -> lease(message, body), () -> parkDamaged(message));
      return true;
    } catch (MissingKeyException missing) {
      if (leased.isEmpty()) {
        throw missing;
      }
      return false;
    }
  }

  private void lease(QueueMessage message, MessageBody body) {
    ready.give();
    leased.add(new Leased(queue.lease(message, receive, lease), body));
    bytes += message.bytes();
  }

  private void parkDamaged(QueueMessage message) {
    ready.setAside();
    queue.parkDamaged(message);
  }

  private Amount remaining() {
    return new Amount(request.maxMessages() - leased.size(), request.maxBytes() - bytes);
  }

  /** Returns how many messages and bytes can still be leased. */
  private Amount freeInFlight() {
    QueueCounterRow counters = queue.counters();
    return new Amount(
        counters.freeInFlight(queue.policy()), counters.freeBytesInFlight(queue.policy()));
  }
}
