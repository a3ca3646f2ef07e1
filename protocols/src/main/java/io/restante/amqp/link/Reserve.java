package io.restante.amqp.link;

import io.restante.amqp.Memory;
import io.restante.protocol.resource.Outgoing;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Consumer;

/**
 * The messages that are leased for a fast receiver before it has credit for them. Clients give
 * credit in small parts, and each part would cost a transaction (ADR 51).
 */
final class Reserve {
  /** After this time, the messages are released, so that other consumers get them. */
  static final Duration HOLD = Duration.ofMillis(100);

  /** A link may lease in advance as many messages as it has taken in this time. */
  private static final Duration PERIOD = Duration.ofMillis(20);

  /** With fewer messages in a period, the receiver is slower than its transactions. */
  private static final int LEAST_PACE = 8;

  private final Peer peer;
  private final Consumer<Outgoing> release;
  private final Deque<Held> messages = new ArrayDeque<>();
  private final Pace transfers;
  private boolean watching;

  private record Held(Outgoing message, long since) {}

  /**
   * @param release gets all messages in their order, if the first was held for too long
   */
  Reserve(Peer peer, Consumer<Outgoing> release) {
    this.peer = peer;
    this.release = release;
    this.transfers = new Pace(peer, PERIOD);
  }

  /** Notes that the link has transferred a message. */
  void countTransfer() {
    transfers.count();
  }

  /** Returns how many messages the link should have beyond its credit. */
  int target() {
    int pace = transfers.last();
    return pace < LEAST_PACE ? 0 : pace;
  }

  int size() {
    return messages.size();
  }

  boolean isEmpty() {
    return messages.isEmpty();
  }

  void add(Outgoing message) {
    peer.memory().add(Memory.Use.LEASED, message.sections().capacity());
    messages.add(new Held(message, peer.now()));
    watch();
  }

  Outgoing take() {
    Outgoing message = messages.remove().message();
    peer.memory().add(Memory.Use.LEASED, -message.sections().capacity());
    return message;
  }

  void releaseAll() {
    while (!isEmpty()) {
      release.accept(take());
    }
  }

  private void watch() {
    if (!watching && !isEmpty()) {
      watching = true;
      peer.later(HOLD.minusNanos(peer.now() - messages.peek().since()), this::releaseIfLate);
    }
  }

  private void releaseIfLate() {
    watching = false;
    if (!isEmpty() && peer.isOver(HOLD, messages.peek().since())) {
      releaseAll();
    }
    watch();
  }
}
