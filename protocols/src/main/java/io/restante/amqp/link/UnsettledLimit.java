package io.restante.amqp.link;

import io.restante.platform.config.WarningOnce;
import io.restante.prefetch.RateCounter;
import io.restante.protocol.resource.MessageFeed;
import java.time.Duration;

/**
 * How many unsettled messages a receiver may have. The limit is low, so that a client with a large
 * prefetch leaves messages to others. But a JMS client that acknowledges many messages at once says
 * nothing until it has all of them. So the limit grows while a receiver settles nothing. It also
 * follows the speed of a fast receiver, which would otherwise wait for each commit.
 */
final class UnsettledLimit {
  static final int MIN_MESSAGES = 100;

  private static final int MAX_MESSAGES = 1_000;
  private static final long MIN_BYTES = 4 << 20;
  private static final Duration GROWTH_DELAY = Duration.ofSeconds(1);

  /**
   * The growth delay for a receiver that settles one message at a time, and is probably only slow.
   */
  private static final Duration SLOW_RECEIVER_GROWTH_DELAY = Duration.ofSeconds(30);

  /** Settlements with less time between them belong to one acknowledgement. */
  private static final Duration SAME_ACK_INTERVAL = Duration.ofMillis(100);

  /** A receiver may have as many messages as it settles in this time. */
  private static final Duration RATE_INTERVAL = Duration.ofMillis(50);

  private final PeerConnection peer;
  private final RateCounter settlements;
  private int messages = MIN_MESSAGES;
  private long bytes = MIN_BYTES;
  private int open;
  private long openBytes;
  private long lastChange;
  private long lastSettlement;
  private boolean settlesSingly;

  UnsettledLimit(PeerConnection peer) {
    this.peer = peer;
    this.settlements = new RateCounter(peer::now, RATE_INTERVAL);
    this.lastSettlement = peer.now() - SAME_ACK_INTERVAL.toNanos();
  }

  /** Returns how many more messages the receiver may get. A page must fit into the bytes. */
  int room() {
    int limit = Math.max(messages, Math.min(MAX_MESSAGES, settlements.steady()));
    return openBytes > bytes - MessageFeed.PAGE_BYTES ? 0 : Math.max(0, limit - open);
  }

  void add(int size) {
    open++;
    openBytes += size;
    lastChange = peer.now();
  }

  /** Notes a settlement. It takes back the growth that the receiver no longer uses. */
  void remove(int size) {
    open--;
    settlements.count();
    openBytes -= size;
    messages = Math.max(MIN_MESSAGES, Math.min(messages, open));
    bytes = Math.max(MIN_BYTES, Math.min(bytes, openBytes));
    settlesSingly = peer.isOver(SAME_ACK_INTERVAL, lastSettlement);
    lastSettlement = peer.now();
    lastChange = lastSettlement;
  }

  /** Doubles the limit if it has stopped the receiver for some time. */
  void growIfStuck() {
    if (peer.isOver(settlesSingly ? SLOW_RECEIVER_GROWTH_DELAY : GROWTH_DELAY, lastChange)) {
      growIfReached();
    }
  }

  /** Doubles the limit if the receiver has reached it. */
  void growIfReached() {
    if (open >= MAX_MESSAGES) {
      WarningOnce.log(
          "An AMQP receiver has 1,000 unsettled messages, and gets no more. Let it acknowledge earlier.");
    } else if (room() == 0) {
      messages = Math.min(MAX_MESSAGES, Math.max(messages, 2 * open));
      bytes = Math.max(bytes, 2 * openBytes);
    }
  }
}
