package io.restante.amqp.link;

import io.restante.config.WarningOnce;
import io.restante.prefetch.Pace;
import io.restante.protocol.resource.Feed;
import java.time.Duration;

/**
 * How many unsettled messages a receiver may have. The limit is low, so that a client with a large
 * prefetch leaves messages to others. But a JMS client that acknowledges many messages at once says
 * nothing until it has all of them. So the limit grows while a receiver settles nothing. It also
 * follows the speed of a fast receiver, which would otherwise wait for each commit.
 */
final class UnsettledLimit {
  static final int LEAST = 100;

  private static final int MOST = 1_000;
  private static final long LEAST_BYTES = 4 << 20;
  private static final Duration PATIENCE = Duration.ofSeconds(1);

  /** The patience with a receiver that settles one message at a time, and is probably only slow. */
  private static final Duration LONG_PATIENCE = Duration.ofSeconds(30);

  /** Settlements with less time between them belong to one acknowledgement. */
  private static final Duration TOGETHER = Duration.ofMillis(100);

  /** A receiver may have as many messages as it settles in this time. */
  private static final Duration PERIOD = Duration.ofMillis(50);

  private final Peer peer;
  private final Pace settlements;
  private int messages = LEAST;
  private long bytes = LEAST_BYTES;
  private int open;
  private long openBytes;
  private long lastChange;
  private long lastSettlement;
  private boolean settlesSingly;

  UnsettledLimit(Peer peer) {
    this.peer = peer;
    this.settlements = new Pace(peer::now, PERIOD);
    this.lastSettlement = peer.now() - TOGETHER.toNanos();
  }

  /** Returns how many more messages the receiver may get. A page must fit into the bytes. */
  int room() {
    int limit = Math.max(messages, Math.min(MOST, settlements.steady()));
    return openBytes > bytes - Feed.PAGE_BYTES ? 0 : Math.max(0, limit - open);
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
    messages = Math.max(LEAST, Math.min(messages, open));
    bytes = Math.max(LEAST_BYTES, Math.min(bytes, openBytes));
    settlesSingly = peer.isOver(TOGETHER, lastSettlement);
    lastSettlement = peer.now();
    lastChange = lastSettlement;
  }

  /** Doubles the limit if it has stopped the receiver for some time. */
  void growIfStuck() {
    if (peer.isOver(settlesSingly ? LONG_PATIENCE : PATIENCE, lastChange)) {
      growIfReached();
    }
  }

  /** Doubles the limit if the receiver has reached it. */
  void growIfReached() {
    if (open >= MOST) {
      WarningOnce.log(
          "An AMQP receiver has 1,000 unsettled messages, and gets no more. Let it acknowledge earlier.");
    } else if (room() == 0) {
      messages = Math.min(MOST, Math.max(messages, 2 * open));
      bytes = Math.max(bytes, 2 * openBytes);
    }
  }
}
